package dsqlsim.assess;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.matrix.EverydayFailures;
import dsqlsim.assess.matrix.FailureTarget.RunStyle;
import dsqlsim.assess.matrix.ImportedFacts;
import dsqlsim.assess.matrix.StandardFailures;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.diagnosis.DetectorNotes;
import dsqlsim.evidence.FailureRun;
import dsqlsim.evidence.VerdictScope;
import dsqlsim.refit.FileFault;
import dsqlsim.refit.OperatorPolicy;
import dsqlsim.run.scale.LatencyMargin;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.RdsInstance;
import dsqlsim.scenario.Scenario.Objective;
import dsqlsim.scenario.UnusedSettings;
import dsqlsim.text.Figures;
import dsqlsim.words.FailureNames;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** States what an assessment assumed, and what it did not test. */
public final class AssessmentScope {
    private AssessmentScope() {}

    /** Returns the assumptions on some systems, of which the first is the file's own. */
    static List<String> assumptions(List<SystemFile> systems) {
        SystemFile own = systems.get(0);
        Set<String> sentences = new LinkedHashSet<>();
        String setting = " (" + OperatorPolicy.settingName(own.settings()) + ").";
        for (SystemFile system : systems) {
            boolean operated = !system.architecture().selfOperated()
                    && system.failures().stream()
                            .flatMap(row -> row.targets().stream())
                            .anyMatch(each -> each.style() == RunStyle.OPERATED);
            if (operated) {
                sentences.add("Unless the file orders it, an operator starts a failover or a rebuild "
                        + duration(OperatorPolicy.decisionNanos(system.scenario(), false)) + " after the failure"
                        + setting);
            }
        }
        sentences.add("An operator notices a mistake at once, and orders a restore "
                + duration(OperatorPolicy.decisionNanos(own.scenario(), true)) + " later" + setting);
        sentences.add(
                "A restore runs at one transaction per second and workload. Its length depends on the data size, and"
                        + " not on the load.");
        sentences.add(EverydayFailures.sizes(own.settings()));
        sentences.add(
                "The worst run of each finding continues until service returns, or until nothing is pending that could bring it back. It ends after "
                        + Figures.count(FailureRun.FOLLOWING_TRANSACTIONS)
                        + " transactions or 60 days at the latest, and then gives a lower bound ('at least').");
        if (systems.stream().anyMatch(each -> each.is(Family.DSQL))) {
            sentences.add(
                    own.settings().on("health.detector")
                            ? "DSQL drains or evicts a degraded part after "
                                    + duration(own.settings().nanos("health.sustain")) + ". "
                                    + sentence(DetectorNotes.ASSUMPTION)
                            : "DSQL never drains or evicts a degraded part (health.detector).");
        }
        if (own.scenario().workloads().stream().anyMatch(each -> !each.hosted())) {
            sentences.add("The clients of "
                    + own.scenario().workloads().stream()
                            .filter(each -> !each.hosted())
                            .map(WorkloadSpec::name)
                            .collect(Collectors.joining(", "))
                    + " keep running in every failure, so their figures cover only the database.");
        }
        if (!own.scenario().around().monitors().isEmpty()) {
            sentences.add("Alarms are silenced during planned maintenance.");
        }
        sentences.add(
                "Costs are one month of the database, at list prices unless the file states a price. The application and the work of a change are not included.");
        systems.forEach(system -> method(system).ifPresent(sentences::add));
        sentences.addAll(ImportedFacts.assumptions(systems));
        UnusedSettings.otherWarnings(own.scenario()).forEach(each -> sentences.add(sentence(each.text())));
        systems.forEach(system -> system.scenario().nearWitnessNote().ifPresent(each -> sentences.add(sentence(each))));
        return List.copyOf(sentences);
    }

    /** Returns a sentence on the runs that did not have the real load or the real heartbeats. */
    private static Optional<String> method(SystemFile system) {
        ScaleModel model = system.model();
        String name = RdsInstance.nameOf(system.scenario());
        if (model.scalesLoad()) {
            return Optional.of(
                    name + " ran as a scale model with 1/" + Math.round(model.factor(RunFidelity.SCALED))
                            + " of the load. Close calls, queues and narrow margins were confirmed at full size. Counts and shares refer to the real load (see --full).");
        }
        String reason = model.obstacle() == null ? "" : ", because " + model.obstacle();
        String saving = model.heartbeatNanos() > 0
                ? " To save time, fewer internal heartbeats were simulated, except in close calls (see --full)."
                : "";
        return reason.isEmpty() && saving.isEmpty()
                ? Optional.empty()
                : Optional.of(name + " ran at its real load" + reason + "." + saving);
    }

    public static List<String> notTested(SystemFile own) {
        List<String> sentences = new ArrayList<>();
        List<String> unjudged = own.failures().stream()
                .filter(each -> each.objective() == null && each.applies())
                .map(each -> FailureNames.of(each.name()))
                .distinct()
                .toList();
        if (!unjudged.isEmpty()) {
            sentences.add("These failures have no objective, so they were measured once and not judged: "
                    + String.join(", ", unjudged) + ".");
        }
        if (own.architecture().selfOperated()) {
            sentences.add("The recovery from a blocked endpoint"
                    + (StandardFailures.ignoresIsolation(own) ? " or an isolated region" : "")
                    + ". The model's operator replaces only a failed machine, so that failure is not judged.");
        }
        boolean failsBack = own.allFailures().stream()
                .flatMap(row -> row.targets().stream())
                .anyMatch(each -> each.style() == RunStyle.FAILBACK);
        if (!failsBack && own.regions().size() > 1) {
            sentences.add("The move back to a lost region after it has returned.");
        }
        sentences.add("A failover that hangs or reverts, a control plane outage, and a cold cache after a failover.");
        sentences.add("Lasting overload, and schema changes that rewrite a table.");
        sentences.add("Hard limits, such as a full disk, exhausted transaction ids or a service quota.");
        sentences.add("Expired or rotated credentials and certificates.");
        sentences.add("The application's own code and capacity, and the other services that it uses.");
        sentences.add("Overlapping failures. The command 'risk' covers them.");
        sentences.add("Corruption that is noticed late, and deleted backups.");
        sentences.add(
                "Degraded, flapping and one-way links, and a failure during a surge or a recovery. The command 'explore --objectives' searches them.");
        sentences.add("Clock faults, unless the file lists them.");
        if (FileFault.of(own.scenario()).stream()
                .anyMatch(each -> each.needsSplit(own.scenario().topology()))) {
            sentences.add(
                    "The file's faults that name a shard or partition which a split creates. The command 'run' tests them.");
        }
        int answering = FileFault.of(own.scenario()).stream()
                .mapToInt(each -> each.operations().size())
                .sum();
        answering += OperatorPolicy.stepsAfterAlarms(own.scenario()).size();
        if (answering < own.scenario().around().operations().size()) {
            sentences.add(
                    "The file's 'operations' that respond to none of its faults. To test a planned failover or switchover,"
                            + " list it under 'faults'.");
        }
        VerdictScope.unjudgedStates(own.scenario(), " after a restore or maintenance")
                .forEach(each -> sentences.add(each + "."));
        VerdictScope.unjudgedBesideBan(own.scenario()).forEach(each -> sentences.add(each + "."));
        return sentences;
    }

    private static String duration(long nanos) {
        return Figures.duration(nanos / 1e9);
    }

    private static String sentence(String text) {
        return text.isEmpty()
                ? text
                : Character.toUpperCase(text.charAt(0)) + text.substring(1) + (text.endsWith(".") ? "" : ".");
    }

    /** Returns the rule by which service counts as back, in a sentence. */
    static String rule(SystemFile system) {
        double served = system.settings().number("measure.served-share");
        long within = system.settings().nanos("measure.served-within");
        Set<String> rules = new LinkedHashSet<>();
        for (Objective each : system.scenario().objectives()) {
            rules.add(rule(
                    each.servedShare() < 0 ? served : each.servedShare(),
                    LatencyMargin.nanos(each, system.settings())));
        }
        return "Service is back when "
                + (rules.isEmpty()
                        ? rule(served, within)
                        : String.join(", or, where the objective says so, when ", rules))
                + ".";
    }

    private static String rule(double served, long withinNanos) {
        return Figures.share(served) + " of every transaction type succeed, at most " + duration(withinNanos)
                + " later than usual";
    }
}
