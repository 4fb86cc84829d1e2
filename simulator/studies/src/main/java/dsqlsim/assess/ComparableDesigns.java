package dsqlsim.assess;

import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.fault.Fault;
import dsqlsim.ledger.Assumption;
import dsqlsim.ledger.Settings;
import dsqlsim.ledger.Settings.Setting;
import dsqlsim.run.scale.LatencyMargin;
import dsqlsim.scenario.Scenario.Objective;
import dsqlsim.text.Durations;
import dsqlsim.words.FailureNames;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks that the designs of a review face the same test: equal objectives, an equal load, and equal failures and measurements. */
public final class ComparableDesigns {
    private ComparableDesigns() {}

    /** The value of one term of the test, in a form that is equal for equal values, and the file that first has the term. */
    private record TestTerm(String value, String path) {}

    /** Returns each term in which a file differs from the first one that has the term. No request may have a refusal of its own. */
    public static List<Problem> differences(List<AssessmentRequest> requests) {
        Map<String, TestTerm> first = new LinkedHashMap<>();
        List<Problem> problems = new ArrayList<>();
        for (AssessmentRequest request : requests) {
            String path = request.scenario().source().path();
            terms(SystemFile.of(request)).forEach((name, value) -> {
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

    private static Map<String, String> terms(SystemFile system) {
        Map<String, String> terms = new LinkedHashMap<>();
        List<String> names = system.rowNames();
        for (FailureRow row : system.failures()) {
            boolean shadows = names.contains(row.name() + FailureNames.STANDARD);
            String title = shadows ? row.name() : FailureNames.of(row.name());
            terms.put("the objective of '" + title + "'", limits(row.objective(), system.settings()));
            if (title.equals(row.name())) {
                terms.put(
                        "the duration of the fault '" + title + "'",
                        duration(row.targets().get(0).fault()));
            }
        }
        double rate = 0;
        long clients = 0;
        List<WorkloadSpec> workloads = system.scenario().workloads();
        for (WorkloadSpec each : workloads) {
            if (each.arrivals() instanceof ArrivalsSpec.OpenLoop open) {
                rate += open.ratePerSecond();
            } else if (each.arrivals() instanceof ArrivalsSpec.Closed closed) {
                clients += closed.count();
            }
        }
        terms.put("the total rate of 'arrivals'", number(rate) + "/s");
        terms.put("the total count of 'clients'", Long.toString(clients));
        long hosted = workloads.stream().filter(WorkloadSpec::hosted).count();
        terms.put(
                "a hosted 'application'",
                hosted == 0 ? "absent" : hosted < workloads.size() ? "in some workloads" : "in every workload");
        for (Setting each : system.settings().all()) {
            String id = each.assumption().id();
            if (id.startsWith("assess.") || id.startsWith("measure.")) {
                terms.put("the setting " + id, value(each.assumption(), system.settings()));
            }
        }
        return terms;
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
        return "{rto: " + time(objective.rtoNanos()) + ", rpo: " + time(objective.rpoNanos()) + ", within: "
                + time(LatencyMargin.nanos(objective, settings)) + ", served: " + number(100 * served) + "%}";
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
