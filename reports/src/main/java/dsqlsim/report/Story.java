package dsqlsim.report;

import dsqlsim.event.EventTypes;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.FaultResult.RecoveryPoint;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.FaultResult.Slower;
import dsqlsim.report.RunResult.FailoverGap;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.report.SafetyResult.SafetyVerdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** A result told in sentences that anybody understands. */
public final class Story {
    /** Users who are away so soon after an injection are away since then. */
    private static final double LATER_SECONDS = 1;

    private Story() {}

    /** The verdict in one sentence, with the counts behind it. */
    public static String verdict(RunResult result) {
        return switch (result.verdict()) {
            case MET -> kept(result);
            case MISSED -> "Not everything that was asked for holds: " + broken(result) + ".";
            case VIOLATED -> "A promise that the database makes was broken: " + broken(result) + ".";
        };
    }

    private static String kept(RunResult result) {
        List<String> parts = new ArrayList<>();
        add(parts, result.expectations().size(), "expectation met", "expectations met");
        add(parts, objectives(result).size(), "objective met", "objectives met");
        long promised = result.safety().stream()
                .filter(check -> check.verdict() != SafetyVerdict.NOT_PROMISED && !check.idle())
                .count();
        add(
                parts,
                promised,
                "safety check without an unexpected violation",
                "safety checks without an unexpected violation");
        return parts.isEmpty()
                ? "Nothing was asked for: the scenario has no expectation and no objective."
                : "Everything that was asked for holds: " + String.join(", ", parts) + ".";
    }

    private static String broken(RunResult result) {
        List<String> parts = new ArrayList<>();
        violations(result).forEach(check -> parts.add(check.check() + " violated"));
        add(parts, expectations(result, Verdict.MISSED), "expectation missed", "expectations missed");
        add(
                parts,
                expectations(result, Verdict.UNKNOWN),
                "expectation without a sample",
                "expectations without a sample");
        long breached = objectives(result).stream()
                .filter(o -> o.verdict() != Verdict.MET)
                .count();
        add(parts, breached, "objective breached", "objectives breached");
        return parts.isEmpty() ? "some replications missed something" : String.join(", ", parts);
    }

    private static void add(List<String> parts, long count, String one, String many) {
        if (count > 0) {
            parts.add(count + " " + (count == 1 ? one : many));
        }
    }

    /** How many expectations have a verdict. */
    public static long expectations(RunResult result, Verdict verdict) {
        return result.expectations().stream()
                .filter(e -> e.verdict() == verdict)
                .count();
    }

    /** Safety checks that count as failures: violated, promised, and not expected. */
    public static List<SafetyResult> violations(RunResult result) {
        return result.safety().stream().filter(Story::isFailure).toList();
    }

    /** True if a safety check is a failure of the run. */
    public static boolean isFailure(SafetyResult check) {
        return check.verdict() == SafetyVerdict.VIOLATED && !check.expected();
    }

    private static List<ObjectiveResult> objectives(RunResult result) {
        return result.faults().stream()
                .map(FaultResult::objective)
                .filter(Objects::nonNull)
                .toList();
    }

    /** A fault with its times: {@code partition, us-east-2 isolated, from 60 s to 180 s}. */
    public static String what(FaultResult fault) {
        String described = fault.description() == null ? "" : ", " + fault.description();
        return fault.kind() + described + ", " + when(fault);
    }

    private static String when(FaultResult fault) {
        String first = Figures.moment(fault.at());
        String times = fault.windows().size() > 1 ? fault.windows().size() + " times, " : "";
        return times
                + (fault.healed() == null
                        ? "from " + first + " on, never healed"
                        : "from " + first + " to " + Figures.moment(fault.healed()));
    }

    /** How long users of each region were without service, in one sentence per region. */
    public static List<String> recovery(RunResult result, FaultResult fault) {
        return fault.rto().stream()
                .map(RecoveryTime::region)
                .distinct()
                .map(region -> recovery(result, fault, region))
                .toList();
    }

    private static String recovery(RunResult result, FaultResult fault, String region) {
        String each = fault.rto().stream()
                .filter(time -> time.region().equals(region))
                .map(time -> plural(time.operation()) + recovered(result, fault, time))
                .collect(Collectors.joining(", "));
        return "For users in " + region + ": " + each + ".";
    }

    static String plural(String operation) {
        return operation.equals("connect") ? "new connections" : operation + "s";
    }

    private static String recovered(RunResult result, FaultResult fault, RecoveryTime time) {
        if (!result.replications().scalars().isEmpty()) {
            return ": " + FigureOverRuns.of(result, fault, time);
        }
        if (time.seconds() == null) {
            return " did not recover" + later(result, fault, time);
        }
        return time.seconds() == 0
                ? " were not interrupted"
                : " were away for " + Figures.duration(time.seconds()) + later(result, fault, time);
    }

    /** When users began to be away, to a tenth of a second; older files count from the injection. */
    static double begun(FaultResult fault, RecoveryTime time) {
        return time.from() == null ? fault.at() : Math.round(time.from() * 10) / 10.0;
    }

    /** {@code , from 95 s on} where service went on for a while after the injection; of several runs each has its own time. */
    static String later(RunResult result, FaultResult fault, RecoveryTime time) {
        double begun = begun(fault, time);
        boolean one = result.replications().scalars().isEmpty();
        return one && begun - fault.at() > LATER_SECONDS ? ", from " + Figures.moment(begun) + " on" : "";
    }

    /** The losses, or that there were none, in one sentence. */
    public static String loss(FaultResult fault) {
        RecoveryPoint rpo = fault.rpo();
        String lost = rpo.lost() == 0
                ? "No acknowledged commit was lost"
                : commits(rpo.lost()) + (rpo.lost() == 1 ? " was" : " were") + " lost, reaching back "
                        + Figures.duration(rpo.seconds());
        String away = rpo.unavailable() == 0
                ? ""
                : "; " + commits(rpo.unavailable()) + " come back only with the failed part";
        return lost + away + ".";
    }

    private static String commits(long count) {
        return Figures.count(count) + " acknowledged " + (count == 1 ? "commit" : "commits");
    }

    /** Advice that would shorten the longest outage that ended; empty when that is not known. */
    public static Optional<String> why(RunResult result, FaultResult fault) {
        boolean one = result.replications().scalars().isEmpty();
        return worst(fault.rto(), "write")
                .or(() -> worst(fault.rto(), null))
                .flatMap(time -> why(time, result.run().selfOperated()))
                .map(why -> one ? why : "In the first run, " + Character.toLowerCase(why.charAt(0)) + why.substring(1));
    }

    private static Optional<String> why(RecoveryTime time, boolean own) {
        String outage = Figures.duration(time.seconds()) + " for " + plural(time.operation()) + " in " + time.region();
        return Advice.on(time, outage, own);
    }

    /** How sure the longest outage is: its range if that was asked for, else what of it rests on unpublished constants. */
    public static Optional<String> certainty(RunResult result) {
        return result.faults().stream()
                .filter(fault -> longest(fault).isPresent())
                .max(Comparator.comparing(fault -> longest(fault).get().seconds()))
                .flatMap(fault -> range(fault)
                        .or(() -> Advice.unpublished(result, longest(fault).get())));
    }

    /** How far the longest outage of a fault may be off, and whose may become longer yet; empty when that was not asked for, or nothing moved it. */
    static Optional<String> range(FaultResult fault) {
        List<RecoveryTime> ranging = fault.rto().stream()
                .filter(time -> time.seconds() != null
                        && time.range() != null
                        && !time.range().restsOn().isEmpty())
                .toList();
        return ranging.stream()
                .max(Comparator.comparingDouble(RecoveryTime::seconds))
                .map(time -> "The " + Figures.duration(time.seconds()) + " for " + plural(time.operation()) + " in "
                        + time.region() + " may be " + time.range().text() + further(time, ranging) + ": it rests on "
                        + String.join(" and ", time.range().restsOn()) + ", which nobody has published.");
    }

    private static String further(RecoveryTime longest, List<RecoveryTime> others) {
        return others.stream()
                .max(Comparator.comparingDouble(Story::most))
                .filter(time -> !time.region().equals(longest.region()) && most(time) > most(longest))
                .map(time -> " (in " + time.region() + " "
                        + (time.range().high() == null
                                ? "not back in this run"
                                : "up to " + Figures.duration(time.range().high()))
                        + ")")
                .orElse("");
    }

    private static double most(RecoveryTime time) {
        return time.range().high() == null
                ? Double.POSITIVE_INFINITY
                : time.range().high();
    }

    /** The longest recovery of an operation (null: of any) that has known parts. */
    private static Optional<RecoveryTime> worst(List<RecoveryTime> times, String operation) {
        return times.stream()
                .filter(time -> operation == null || time.operation().equals(operation))
                .filter(time -> time.seconds() != null && !time.parts().isEmpty())
                .max(Comparator.comparingDouble(RecoveryTime::seconds));
    }

    /** {@code 0 s: no acknowledged commit lost}, for a table. */
    public static String rpo(RecoveryPoint rpo) {
        String lost = rpo.lost() == 0 ? "no acknowledged commit lost" : commits(rpo.lost()) + " lost";
        String away = rpo.unavailable() == 0 ? "" : ", " + Figures.count(rpo.unavailable()) + " unavailable";
        return Figures.duration(rpo.seconds()) + ": " + lost + away;
    }

    /** How often leadership changed, and the longest stall it caused; empty when it never did. */
    public static Optional<String> leaders(RunResult result) {
        List<FailoverGap> gaps = result.failoverGaps();
        if (gaps.isEmpty()) {
            return Optional.empty();
        }
        String changes = gaps.size() == 1 ? "Leadership changed once" : "Leadership changed " + gaps.size() + " times";
        long open = gaps.stream().filter(gap -> gap.gap() == null).count();
        String unserved = open == 0 ? "" : "; " + open + " had no successor that acknowledged a commit";
        return Optional.of(changes + longest(gaps) + unserved + ".");
    }

    private static String longest(List<FailoverGap> gaps) {
        return gaps.stream()
                .filter(gap -> gap.gap() != null)
                .max(Comparator.comparingDouble(FailoverGap::gap))
                .map(gap -> "; the longest stall of commits was " + Figures.duration(gap.gap()) + " (shard "
                        + gap.shard() + " at " + Figures.moment(gap.at()) + ", " + gap.cause() + ")")
                .orElse("");
    }

    /** The figure of a recovery time, for a table: {@code 4.01 s} or {@code not recovered}. */
    public static String rto(RecoveryTime time) {
        return time.seconds() == null ? "not recovered" : Figures.duration(time.seconds());
    }

    /** How much slower operations were that succeeded, for a table: {@code 2.8 ms, then 39 ms}. */
    public static String slower(RecoveryTime time) {
        Slower slower = time.slower();
        return slower.since() == null
                ? Figures.duration(slower.before())
                : Figures.duration(slower.before()) + ", then " + Figures.duration(slower.since());
    }

    /** The finding for an expectation, for a table; with replications their median and the worst of them. */
    public static String found(RunResult result, ExpectationResult expectation) {
        String value = Figures.value(expectation.value(), expectation.unit());
        if (expectation.found() != null) {
            return expectation.value() == null ? expectation.found() : value + ", " + expectation.found();
        }
        Double worst = expectation.worst();
        if (worst == null) {
            return value;
        }
        String runs = result.replications().count() + " runs";
        return worst.equals(expectation.value())
                ? value + " in all " + runs
                : value + ", worst " + Figures.value(worst, expectation.unit()) + " in " + runs;
    }

    /** The longest recovery whose parts are known. */
    private static Optional<RecoveryTime> longest(FaultResult fault) {
        return fault.rto().stream()
                .filter(each -> each.seconds() != null
                        && each.seconds() > 0
                        && !each.parts().isEmpty())
                .max(Comparator.comparing(RecoveryTime::seconds));
    }

    /** An event in words: {@code leader elected: shard 1, adjudicator-1.us-east-1b, epoch 2}. */
    public static String happened(SystemEvent event) {
        return switch (event.type()) {
            case EventTypes.EVICTION_DECIDED -> TopologyMoment.region(event) + " evicted, epoch " + event.epoch();
            case EventTypes.READMITTED -> TopologyMoment.region(event) + " readmitted, epoch " + event.epoch();
            default -> detailed(event);
        };
    }

    private static String detailed(SystemEvent event) {
        List<String> details = new ArrayList<>();
        if (event.fault() != null) {
            details.add(event.fault());
        }
        if (event.shard() != null) {
            details.add("shard " + event.shard());
        }
        if (event.node() != null) {
            details.add(event.node());
        }
        if (event.epoch() != null) {
            details.add("epoch " + event.epoch());
        }
        if (event.subject() != null) {
            details.add(event.subject());
        }
        if (event.detail() != null) {
            details.add(event.detail());
        }
        String type = event.type().replace('-', ' ');
        return details.isEmpty() ? type : type + ": " + String.join(", ", details);
    }

    /** The incidents that nobody was told of, such as {@code 12 lost-updates, 15 conflicts}; empty when nothing did. */
    static String incidents(RunResult result) {
        return result.incidents().entrySet().stream()
                .filter(each -> each.getValue() > 0)
                .map(each -> Figures.count(each.getValue()) + " " + each.getKey())
                .collect(Collectors.joining(", "));
    }
}
