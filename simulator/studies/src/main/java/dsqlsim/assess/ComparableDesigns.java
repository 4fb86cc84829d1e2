package dsqlsim.assess;

import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.assess.matrix.FailureTarget;
import dsqlsim.assess.matrix.FailureTarget.RunStyle;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultTraits;
import dsqlsim.ledger.Assumption;
import dsqlsim.ledger.DataSize;
import dsqlsim.ledger.Settings;
import dsqlsim.ledger.Settings.Setting;
import dsqlsim.run.scale.LatencyMargin;
import dsqlsim.run.scale.LoadEstimate;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.Scenario.LinkDelay;
import dsqlsim.scenario.Scenario.LinkDelay.DelayKind;
import dsqlsim.scenario.Scenario.Objective;
import dsqlsim.scenario.StateBounds;
import dsqlsim.text.Durations;
import dsqlsim.words.FailureNames;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.Problem;
import dsqlsim.yaml.Quantity;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;

/**
 * Checks that the designs of a review face the same test: the users' demand, the failures, the objectives, the network and the rules of
 * measurement. {@link DesignSettings} lists the settings that may differ.
 */
public final class ComparableDesigns {
    /** Another schema or database can change the size of the same data, but hardly by more than this factor. */
    private static final double DATA_SIZE_FACTOR = 2;

    /** The prefixes of the settings that affect only traffic between regions. */
    private static final List<String> BETWEEN_REGIONS = List.of("network.region", "network.detour", "network.tail");

    private ComparableDesigns() {}

    /** The value of one term of the test, in a form that is equal for equal values, and the file that first has the term. */
    private record TestTerm(String value, String path) {}

    /**
     * Returns each term in which a file differs from the first one that has the term. No request may have a refusal of its own.
     *
     * @param risk true if the review also estimates annual downtime
     */
    public static List<Problem> differences(List<AssessmentRequest> requests, boolean risk) {
        List<Scenario> all = requests.stream().map(AssessmentRequest::scenario).toList();
        // A preset changes many defaults, which would hide the one difference in the files.
        boolean onePreset = all.stream().map(Scenario::preset).distinct().count() == 1;
        Map<String, TestTerm> first = new LinkedHashMap<>();
        List<Problem> problems = new ArrayList<>();
        for (AssessmentRequest request : requests) {
            Scenario scenario = request.scenario();
            Map<String, String> terms = new LinkedHashMap<>();
            terms.put("the preset", scenario.preset().name().toLowerCase(Locale.ROOT));
            if (onePreset) {
                addFailures(terms, SystemFile.of(request));
                addDemand(terms, scenario, all);
                addEnvironment(terms, scenario, all, risk);
            }
            String path = scenario.source().path();
            terms.forEach((name, value) -> {
                TestTerm other = first.putIfAbsent(name, new TestTerm(value, path));
                if (other != null && !other.value.equals(value)) {
                    problems.add(new Problem(
                            path,
                            0,
                            0,
                            name + " is " + value + ", but " + other.value + " in " + other.path
                                    + "; a review needs the same in every file"));
                }
            });
        }
        return problems;
    }

    private static void addFailures(Map<String, String> terms, SystemFile system) {
        List<String> names = system.rowNames();
        for (FailureRow row : system.failures()) {
            boolean shadows = names.contains(row.name() + FailureNames.STANDARD);
            String title = shadows ? row.name() : FailureNames.of(row.name());
            terms.put("the objective of '" + title + "'", limits(row.objective(), system.settings()));
            if (!title.equals(row.name())) {
                continue;
            }
            FailureTarget target = row.targets().getFirst();
            // The length of an upgrade depends on the design's procedure.
            if (target.style() != RunStyle.MAINTENANCE) {
                terms.put("the duration of the fault '" + title + "'", duration(target.fault()));
            }
            double factor = target.faults().getFirst().get("load") instanceof YamlMap load && load.has("factor")
                    ? Quantity.factor(load.text("factor")).orElse(1)
                    : FaultTraits.slowdown(target.fault().action());
            if (factor != 1) {
                terms.put("the factor of the fault '" + title + "'", "x" + number(factor));
            }
        }
    }

    private static void addDemand(Map<String, String> terms, Scenario scenario, List<Scenario> all) {
        double rate = 0;
        long clients = 0;
        double thinkNanos = 0;
        long scheduled = 0;
        double writes = 0;
        List<WorkloadSpec> workloads = scenario.workloads();
        for (WorkloadSpec workload : workloads) {
            switch (workload.arrivals()) {
                case ArrivalsSpec.OpenLoop open -> rate += open.ratePerSecond();
                case ArrivalsSpec.Closed closed -> {
                    clients += closed.count();
                    thinkNanos += closed.count() * closed.think().mean();
                }
                case ArrivalsSpec.Schedule schedule ->
                    scheduled += schedule.transactions().size();
            }
            writes += workload.transactions().stream()
                    .filter(each -> each.writes() > 0)
                    .mapToDouble(each -> LoadEstimate.rate(workload, each))
                    .sum();
        }
        terms.put("the total rate of 'arrivals'", number(rate) + "/s");
        terms.put("the total count of 'clients'", Long.toString(clients));
        terms.put("the number of transactions in 'schedule'", Long.toString(scheduled));
        if (clients > 0) {
            terms.put(
                    "the mean think time of 'clients'",
                    Durations.format(Math.rint(thinkNanos / (double) clients / 1e6) * 1e6));
        }
        if (LoadEstimate.rate(scenario) > 0) {
            double percent = 100 * writes / LoadEstimate.rate(scenario);
            terms.put(
                    "the share of transactions that write",
                    percent > 0 && percent < 1 ? "below 1%" : Math.round(percent) + "%");
        }
        // The present file can leave its application open, as it does before the remedy that adds a standby.
        if (!scenario.equals(all.getFirst()) || workloads.stream().allMatch(each -> each.application() != null)) {
            long hosted = workloads.stream().filter(WorkloadSpec::hosted).count();
            terms.put(
                    "a hosted 'application'",
                    hosted == 0 ? "absent" : hosted < workloads.size() ? "in some workloads" : "in every workload");
        }
        if (scenario.settings().stated(dataSize(scenario))) {
            Scenario first = all.stream()
                    .filter(each -> each.settings().stated(dataSize(each)))
                    .findFirst()
                    .orElseThrow();
            double ratio = scenario.settings().number(dataSize(scenario))
                    / first.settings().number(dataSize(first));
            boolean similar = ratio <= DATA_SIZE_FACTOR && ratio >= 1 / DATA_SIZE_FACTOR;
            Scenario shown = similar ? first : scenario;
            terms.put("the stated data size", shown.settings().text(dataSize(shown)));
        }
    }

    /** Returns the setting that decides the size of a design's data. */
    private static String dataSize(Scenario scenario) {
        return scenario.topology().design().selfOperated() ? DataSize.SELF_MANAGED : DataSize.SETTING;
    }

    /** Adds the settings, links and failure rates that can affect a design. */
    private static void addEnvironment(Map<String, String> terms, Scenario scenario, List<Scenario> all, boolean risk) {
        List<String> regions = scenario.topology().places().regionNames();
        for (Setting each : scenario.settings().all()) {
            String id = each.assumption().id();
            boolean applies = (risk || !id.startsWith("risk."))
                    && (regions.size() > 1 || BETWEEN_REGIONS.stream().noneMatch(id::startsWith));
            if (applies && !DesignSettings.mayDiffer(id)) {
                terms.put("the setting " + id, value(each.assumption(), scenario.settings()));
            }
        }
        all.stream()
                .flatMap(each -> each.network().stream())
                .filter(link -> link.kind() == DelayKind.REGIONS
                        ? regions.containsAll(List.of(link.a(), link.b()))
                        : link.kind() == DelayKind.LOCAL || link.kind() == DelayKind.ZONE)
                .forEach(link -> terms.put(
                        "the delay " + ends(link),
                        scenario.network().stream()
                                .filter(own ->
                                        own.kind() == link.kind() && ends(own).equals(ends(link)))
                                .map(own -> own.delay().toString())
                                .findFirst()
                                .orElse("the default")));
        if (risk) {
            scenario.failures()
                    .forEach(each -> terms.put(
                            "the rate of " + each.kind() + " (" + each.action().describe() + ")",
                            number(each.perYear()) + " a year, for " + each.lasts()));
        }
    }

    private static String ends(LinkDelay link) {
        return switch (link.kind()) {
            case LOCAL -> "within a zone";
            case ZONE -> "between zones";
            case ZONES, REGIONS, ROLES -> "between " + String.join(" and ", new TreeSet<>(List.of(link.a(), link.b())));
        };
    }

    private static String duration(Fault fault) {
        return (fault.forNanos() == Fault.LASTS ? "unlimited" : time(fault.forNanos()))
                + (fault.count() > 1 ? " (" + fault.count() + " times, every " + time(fault.everyNanos()) + ")" : "");
    }

    private static String limits(Objective objective, Settings settings) {
        if (objective == null) {
            return "absent";
        }
        double served = objective.servedShare() < 0 ? settings.number("measure.served-share") : objective.servedShare();
        StateBounds state = objective.settled();
        return "{rto: " + time(objective.rtoNanos()) + ", rpo: " + time(objective.rpoNanos()) + ", within: "
                + time(LatencyMargin.nanos(objective, settings)) + ", served: " + number(100 * served) + "%"
                + (state.aborts() == null ? "" : ", aborts: " + state.abortsText())
                + (state.latency() == null ? "" : ", latency: " + state.latencyText()) + "}";
    }

    private static String value(Assumption setting, Settings settings) {
        return switch (setting.kind()) {
            case DURATION -> time(settings.nanos(setting.id()));
            case NUMBER, SHARE, FACTOR -> number(settings.number(setting.id()));
            default -> settings.text(setting.id());
        };
    }

    private static String time(long nanos) {
        return nanos < 0 ? "none" : nanos == Long.MAX_VALUE ? "never" : Durations.format((double) nanos);
    }

    private static String number(double value) {
        return Double.isInfinite(value) ? "unlimited" : Durations.number(value);
    }
}
