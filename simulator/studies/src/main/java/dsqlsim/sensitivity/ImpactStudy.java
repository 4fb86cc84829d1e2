package dsqlsim.sensitivity;

import dsqlsim.evidence.RunRequest;
import dsqlsim.ledger.Assumption;
import dsqlsim.ledger.Ledger;
import dsqlsim.ledger.SettingReads;
import dsqlsim.metric.MetricCatalog;
import dsqlsim.metric.ReplicationScalars;
import dsqlsim.parallel.Parallel;
import dsqlsim.render.study.ImpactReport;
import dsqlsim.render.summary.Summarizer;
import dsqlsim.report.Impact;
import dsqlsim.report.Impact.Bar;
import dsqlsim.report.Impact.End;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.AssumptionUse;
import dsqlsim.report.SampledRuns;
import dsqlsim.report.StudySummary;
import dsqlsim.run.Runs;
import dsqlsim.run.conclude.ModelId;
import dsqlsim.run.conclude.ProgramVersion;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.run.conclude.Trial;
import dsqlsim.run.conclude.Variation;
import dsqlsim.run.play.Experiment;
import dsqlsim.run.play.Options;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.UnusedSettings;
import dsqlsim.significance.Significance;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleConsumer;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;

/**
 * Sets each parameter that a run uses to the ends of its plausible range, with the same seeds. Coupled timers move together, and a long
 * recovery is followed to its end, as in {@link RecoveryRanges}.
 */
public final class ImpactStudy {
    private static final String RTO = "rto";

    /** The metrics that are ranked unless others are asked for. */
    public static final List<String> USUAL = List.of(RTO, "rpo", "abort-rate");

    /** An effect is confirmed with the first number of seeds. If it is large but still uncertain, the second applies. */
    private static final List<Integer> SEEDS = List.of(4, 20);

    private final Scenario base;
    private final long seed;
    private final int repeat;
    private final List<String> metrics;
    private final Options options;

    public ImpactStudy(Scenario base, long seed, int repeat, List<String> metrics, Options options) {
        this.base = base;
        this.seed = seed;
        this.repeat = repeat;
        this.metrics = List.copyOf(metrics);
        this.options = options.measuring(metrics);
    }

    /** Runs the base and both ends of all parameters whose id has a prefix. */
    public Impact run(String prefix, int threads, DoubleConsumer progress) throws InterruptedException {
        Variant standard = new Variant("", base, null);
        RunResult result = standard.nextAsWritten().result();
        // Unlike the variants, the runs of this summary are not followed past their end.
        StudySummary summary = Summarizer.studyOf(result);
        standard.first = result;
        standard.details = summary.details();
        for (int r = 1; r < repeat; r++) {
            summary = summary.and(standard.nextAsWritten().summary());
        }
        List<Impact.Refused> refused = new ArrayList<>();
        List<AssumptionUse> uses = new ArrayList<>();
        List<Variant> ends = new ArrayList<>();
        for (AssumptionUse use : result.assumptions()) {
            boolean chosen = use.id().startsWith(prefix) && !use.id().startsWith("cost.") && base.follows(use.id());
            if (chosen && !Ledger.find(use.id()).orElseThrow().low().isEmpty()) {
                uses.add(use);
                ends.addAll(List.of(end(use, false, standard, refused), end(use, true, standard, refused)));
            }
        }
        List<List<End>> judged = Parallel.map(
                ends.size(),
                threads,
                i -> metrics.stream()
                        .map(each -> ends.get(i).end(each, uses.get(i / 2)))
                        .toList(),
                progress);
        Map<String, Double> known = new LinkedHashMap<>();
        metrics.forEach(each ->
                known.compute(each, (name, none) -> standard.series(repeat).complete(name)));
        boolean ranged = prefix.isEmpty() && metrics.contains(RTO) && !base.isEstimate();
        return new Impact(
                Impact.FORMAT,
                result.scenario(),
                result.run().architecture(),
                seed,
                ProgramVersion.NUMBER,
                ModelId.current(),
                repeat,
                standard.simulated
                        + ends.stream().mapToInt(each -> each.simulated).sum(),
                known,
                metrics.stream()
                        .map(each -> tornado(each, known.get(each), uses, judged))
                        .toList(),
                refused,
                reproduce(prefix),
                summary,
                ranged ? ImpactReport.ranges(RecoveryRanges.addToHeadline(result, base, seed)) : null);
    }

    private String reproduce(String prefix) {
        String command = prefix.isEmpty() ? "assumptions" : "assumptions " + Reproduction.quoted(prefix);
        return Reproduction.of(command + " --impact", base, seed)
                + Reproduction.repeated("--metric", metrics.equals(USUAL) ? List.of() : metrics)
                + (repeat == 1 ? "" : " --repeat " + repeat);
    }

    private Variant end(AssumptionUse use, boolean high, Variant standard, List<Impact.Refused> refused) {
        Map<String, String> values = new LinkedHashMap<>();
        List<String> coupled = Variation.coupled(use.id());
        for (String id : coupled) {
            Assumption entry = Ledger.find(id).orElseThrow();
            if (id.equals(use.id()) || (coupled.get(0).equals(use.id()) && !Variation.isStated(id, base))) {
                values.put(id, high ? Variation.high(entry, base) : entry.low());
            }
        }
        try {
            return new Variant(values.get(use.id()), Variation.of(base, values).reread(base), standard);
        } catch (InvalidScenario e) {
            refused.add(new Impact.Refused(
                    use.id(), values.get(use.id()), e.problems().get(0).message()));
            return new Variant(use.value(), base, standard);
        }
    }

    /** One run, whose outage was followed to its end. {@code reads} are the settings on which it depends. */
    private record VariantRun(Map<String, Double> figures, StudySummary summary, SettingReads reads) {}

    /** The runs of the scenario with one setting. A run is simulated when it is first needed, unless it would repeat the baseline's. */
    private final class Variant {
        private final String setting;
        private final Scenario scenario;
        private final Variant standard;
        private final List<VariantRun> runs = new ArrayList<>();
        private final List<StudySummary> merged = new ArrayList<>();

        /** The statistics of the first runs, by their number. Every metric asks for them. */
        private final Map<Integer, SampledRuns> samples = new LinkedHashMap<>();

        private int simulated;

        /** The first run of the unchanged scenario, whose noise and sample sizes apply to all variants. Null in the others. */
        private RunResult first;

        private StudySummary.FirstRun details;

        Variant(String setting, Scenario scenario, Variant standard) {
            this.setting = setting;
            this.scenario = scenario;
            this.standard = standard;
        }

        synchronized SampledRuns series(int count) {
            run(count - 1);
            Variant unchanged = standard == null ? this : standard;
            return samples.computeIfAbsent(
                    count,
                    absent -> new SampledRuns(
                            ReplicationScalars.of(runs.subList(0, count).stream()
                                    .map(VariantRun::figures)
                                    .toList()),
                            merged.get(count - 1).with(unchanged.details),
                            unchanged.first));
        }

        private synchronized VariantRun run(int replication) {
            while (runs.size() <= replication) {
                if (standard != null && repeats(standard.run(runs.size()))) {
                    add(standard.run(runs.size()));
                } else {
                    simulateNext();
                }
            }
            return runs.get(replication);
        }

        /** Returns true if this variant differs only in settings that a run of the baseline did not read, or whose mechanism is off. */
        private boolean repeats(VariantRun baseline) {
            return withoutSettings(scenario).equals(withoutSettings(base))
                    && !baseline.reads.distinguish(
                            base.settings(), scenario.settings(), new UnusedSettings(scenario).ids());
        }

        /** Simulates the next replication, and returns it as {@code run} would make it. */
        Trial nextAsWritten() {
            Trial fixed = simulateNext();
            return scenario.hasDefaultDuration()
                    ? Runs.trial(scenario, scenario.topology().design(), fixed.seed(), options)
                    : fixed;
        }

        /** Adds the next replication, and returns its trial of the scenario's duration. */
        private Trial simulateNext() {
            long its = Experiment.seedOf(seed, runs.size());
            SettingReads reads = new SettingReads();
            Scenario recorded = standard == null
                    ? scenario.toBuilder()
                            .settings(scenario.settings().recording(reads))
                            .build()
                    : scenario;
            Trial trial =
                    Runs.trial(recorded.withFixedDuration(), scenario.topology().design(), its, options);
            Map<String, Double> figures = trial.figures(Significance.inputs(metrics));
            StudySummary summary = trial.summary();
            if (summary.leavesOpen(StudySummary.DOWNTIME)) {
                Trial longer = RecoveryRanges.followed(recorded, its, RunRequest.recovery(ScaleModel.NONE));
                Map<String, Double> followed = longer.figures(List.of());
                followed.keySet()
                        .removeIf(each -> !MetricKey.hasKind(each, MetricKind.DOWNTIME)
                                && !MetricKey.hasKind(each, MetricKind.DATA_LOSS));
                figures.putAll(followed);
                summary = longer.summary();
            }
            reads.end();
            add(new VariantRun(figures, summary, reads));
            simulated++;
            return trial;
        }

        private void add(VariantRun run) {
            merged.add(
                    runs.isEmpty() ? run.summary : merged.get(runs.size() - 1).and(run.summary));
            runs.add(run);
        }

        /** Adds seeds for one metric. One seed can show an effect by chance, or hide one on the RTO behind a cached DNS answer. */
        End end(String metric, AssumptionUse use) {
            String name = metric.equals("rpo") ? StudySummary.DATA_AT_RISK : metric;
            Significance test = new Significance(standard.series(repeat), series(repeat), true, true, 0);
            for (int count : SEEDS) {
                boolean cached = name.startsWith(RTO)
                        && use.id().endsWith("ttl")
                        && test.a().mean(name) > 0;
                boolean uncertain = test.b().summary().runs() == 1 || test.trend(name) == 0;
                if (count > repeat && (cached || (uncertain && moved(name, test)))) {
                    test = new Significance(standard.series(count), series(count));
                }
            }
            return new End(setting, series(repeat).complete(metric), test.effectOn(metric));
        }
    }

    /** Returns all that the parser has derived from a file and its settings, such as the timers of a monitor. */
    private static Scenario withoutSettings(Scenario scenario) {
        return scenario.toBuilder().source(null).settings(null).build();
    }

    /** Returns true for a change of a tenth. A share is measured from its nearer end, and must move by 0.1 percentage points. */
    private static boolean moved(String metric, Significance test) {
        double usual = test.a().mean(metric);
        double size = MetricCatalog.unit(metric).equals("share") ? Math.max(0.01, Math.min(usual, 1 - usual)) : usual;
        return Math.abs(test.b().mean(metric) - usual) > 0.1 * size;
    }

    /** {@code ends} has the low and the high end of each parameter, each with one entry per metric. */
    private Impact.Tornado tornado(String metric, Double standard, List<AssumptionUse> uses, List<List<End>> ends) {
        List<Bar> bars = new ArrayList<>();
        for (AssumptionUse use : uses) {
            int at = 2 * bars.size();
            End low = ends.get(at).get(metrics.indexOf(metric));
            End high = ends.get(at + 1).get(metrics.indexOf(metric));
            SummaryStatistics all = Significance.statistics(Arrays.asList(standard, low.value(), high.value()));
            double swing = all.getN() == 0 ? 0 : all.getMax() - all.getMin();
            bars.add(new Bar(use.id(), use.value(), use.confidence(), low, high, all.getN() % 3 == 0 ? swing : null));
        }
        bars.sort(Comparator.comparing(Bar::swing, Comparator.nullsFirst(Comparator.reverseOrder())));
        return new Impact.Tornado(metric, MetricCatalog.unit(metric), bars);
    }
}
