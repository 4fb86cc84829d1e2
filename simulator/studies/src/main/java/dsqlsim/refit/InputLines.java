package dsqlsim.refit;

import dsqlsim.ledger.Kind;
import dsqlsim.ledger.Ledger;
import dsqlsim.render.summary.Summarizer;
import dsqlsim.report.RunResult;
import dsqlsim.report.SummaryLine;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Scenario;
import java.util.List;

/** Describes a system for the studies that choose their own faults. */
public final class InputLines {
    private static final long RUN_NANOS = 1_000_000;

    private InputLines() {}

    /** Returns the real value of a setting that a scale model recorded. Such a model has smaller pools and limits, but the same timers. */
    public static String realValue(Scenario scenario, String setting, String recorded) {
        return scenario.workloads().stream()
                .filter(each -> setting.equals("workload." + each.name() + ".connections.pool"))
                .map(each -> String.valueOf(each.connections().pool()))
                .findFirst()
                .or(() -> Ledger.find(setting)
                        .filter(each -> each.kind() != Kind.DURATION && each.kind() != Kind.DISTRIBUTION)
                        .map(each -> scenario.settings().text(each.id())))
                .orElse(recorded);
    }

    /**
     * Returns the input lines of a run's summary. The runs of a study can have a reduced load, so the lines come from a
     * moment at the real one. That is too short for a price.
     */
    public static List<SummaryLine> of(Scenario scenario) {
        Scenario moment = scenario.exact().without(List.of()).facing(List.of()).answered(List.of()).toBuilder()
                .durationNanos(RUN_NANOS)
                .warmupNanos(0)
                .stopAttempts(0)
                .precision(null)
                .build();
        RunResult result = Runs.run(
                moment,
                moment.topology().design(),
                moment.seed(),
                Options.STANDARD.withoutChecks().withoutControlRuns());
        return Summarizer.accountOf(result.toBuilder().cost(null).build()).inputs();
    }
}
