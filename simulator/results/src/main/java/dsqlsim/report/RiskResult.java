package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dsqlsim.report.Comparison.LeftOut;
import dsqlsim.report.RunResult.ScenarioSource;
import dsqlsim.vocabulary.Warning;
import java.util.List;
import java.util.Map;

/**
 * The risk of several designs: the content of the file that {@code risk} writes, format 1. All figures are of a year.
 *
 * @param format the version of the file format
 * @param scenario the scenario that was studied
 * @param seed the seed of the study
 * @param version the version of dsqlsim
 * @param failures what fails, how often and for how long
 * @param designs the risk of each architecture, including any whose simulation failed
 * @param leftOut the architectures that were not run
 * @param warningTexts the warnings, as sentences
 * @param reproduce the command that repeats the study
 * @param primary the scenario's own architecture, whose verdict is the badge if it was studied; null in older files
 * @param inputs by architecture, the System, Load and Clients lines of a run's summary; left out up to 0.9.0.
 */
@JsonPropertyOrder({
    "dsqlsim-risk",
    "scenario",
    "seed",
    "version",
    "failures",
    "designs",
    "left-out",
    "warnings",
    "reproduce",
    "primary",
    "inputs"
})
public record RiskResult(
        @JsonProperty(value = "dsqlsim-risk", required = true)
        int format,

        @JsonProperty(required = true) ScenarioSource scenario,
        @JsonProperty(required = true) long seed,
        @JsonProperty(required = true) String version,
        @JsonProperty(required = true) List<FailureSource> failures,
        @JsonProperty(required = true) List<RiskOfDesign> designs,

        @JsonProperty(value = "left-out", required = true) List<LeftOut> leftOut,

        @JsonProperty(value = "warnings", required = true) WarningTexts warningTexts,
        @JsonProperty(required = true) String reproduce,
        @JsonInclude(JsonInclude.Include.NON_NULL) String primary,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<SummaryLine>> inputs) {
    /** The version of the file that this program writes. */
    public static final int FORMAT = 1;

    private static final double YEAR_MINUTES = 365 * 24 * 60;

    public RiskResult {
        failures = Frozen.list(failures);
        designs = Frozen.list(designs);
        leftOut = Frozen.list(leftOut);
        warningTexts = warningTexts == null ? WarningTexts.NONE : warningTexts;
        inputs = Frozen.map(inputs);
    }

    public List<String> warnings() {
        return warningTexts;
    }

    /** Returns a copy with a warning before its own. */
    public RiskResult withFirstWarning(Warning first) {
        WarningTexts others = warningTexts.withFirst(first);
        return new RiskResult(
                format, scenario, seed, version, failures, designs, leftOut, others, reproduce, primary, inputs);
    }

    /** The designs that have figures. */
    public List<RiskOfDesign> ran() {
        return designs.stream().filter(each -> each.error() == null).toList();
    }

    /**
     * A source of failures.
     *
     * @param what the kind of fault, and where
     * @param perYear the expected number of failures in a year
     * @param lasts the duration of a failure, as a scenario states it
     * @param mean the mean duration in seconds
     * @param assumed true if the scenario does not state both the rate and the duration
     */
    @JsonPropertyOrder({"what", "per-year", "for", "mean", "assumed"})
    public record FailureSource(
            @JsonProperty(required = true) String what,

            @JsonProperty(value = "per-year", required = true)
            double perYear,

            @JsonProperty(value = "for", required = true) String lasts,
            @JsonProperty(required = true) double mean,
            @JsonProperty(required = true) boolean assumed) {}

    /**
     * An estimate with its 95 % confidence bounds, which allow for outcomes that no run showed.
     *
     * @param mean the estimate
     * @param low the lower bound
     * @param high the upper bound
     */
    @JsonPropertyOrder({"mean", "low", "high"})
    public record BoundedFigure(
            @JsonProperty(required = true) double mean,
            @JsonProperty(required = true) double low,
            @JsonProperty(required = true) double high) {}

    /**
     * The annual probability of an outage that exceeds a length.
     *
     * @param than the length in seconds
     * @param mean the probability
     * @param low its lower 95 % bound
     * @param high its upper 95 % bound
     */
    @JsonPropertyOrder({"than", "mean", "low", "high"})
    public record LongerAway(
            @JsonProperty(required = true) double than,
            @JsonProperty(required = true) double mean,
            @JsonProperty(required = true) double low,
            @JsonProperty(required = true) double high) {}

    /**
     * The part of the annual downtime that one failure or recovery phase causes.
     *
     * @param what the failure or the phase
     * @param minutes the minutes in a year
     */
    public record ShareOfMinutes(
            @JsonProperty(required = true) String what,

            @JsonProperty(value = "minutes-away", required = true)
            double minutes) {}

    /**
     * A model parameter at the better end of its plausible range.
     *
     * @param setting the id of the parameter
     * @param from its present value
     * @param to the better value
     * @param saved the minutes of downtime that it saves in a year, in runs with the same random numbers
     */
    @JsonPropertyOrder({"setting", "from", "to", "minutes-saved"})
    public record SavingChange(
            @JsonProperty(required = true) String setting,
            @JsonProperty(required = true) String from,
            @JsonProperty(required = true) String to,

            @JsonProperty(value = "minutes-saved", required = true)
            double saved) {}

    /**
     * The same figures if everything failed {@code factor} times as often.
     *
     * @param factor the multiplier of all failure rates
     * @param minutesAway the minutes of downtime in a year
     * @param commitsLost the acknowledged commits that are lost in a year
     * @param anyLost the probability that any acknowledged commit is lost
     */
    @JsonPropertyOrder({"factor", "minutes-away", "commits-lost", "p-lost"})
    public record OtherRate(
            @JsonProperty(required = true) double factor,

            @JsonProperty(value = "minutes-away", required = true)
            BoundedFigure minutesAway,

            @JsonProperty(value = "commits-lost", required = true)
            BoundedFigure commitsLost,

            @JsonProperty(value = "p-lost", required = true) BoundedFigure anyLost) {}

    /**
     * A combination of two overlapping failures that no run covered. Its effect is estimated from similar runs.
     *
     * @param what the two failures
     * @param perYear expected occurrences per year
     */
    @JsonPropertyOrder({"what", "per-year"})
    public record NotRun(
            @JsonProperty(required = true) List<String> what,

            @JsonProperty(value = "per-year", required = true)
            double perYear) {

        public NotRun {
            what = Frozen.list(what);
        }
    }

    /**
     * A failure whose outage or degradation lasts until the repair.
     *
     * @param what the failure
     * @param reason why no recovery ends it, as a clause
     */
    @JsonPropertyOrder({"what", "reason"})
    public record UnrecoveredFailure(
            @JsonProperty(required = true) String what,
            @JsonProperty(required = true) String reason) {}

    /**
     * An objective against the single failures of its type.
     *
     * @param objective the objective
     * @param rto the longest outage in seconds; null if no such failure occurs
     * @param rpo the longest span of commits that were or could have been lost, in seconds; null if no such failure occurs
     * @param rtoVerdict the verdict on the RTO; omitted if the objective states no RTO
     * @param rpoVerdict the verdict on the RPO; omitted if the objective states no RPO
     * @param share the runs of the failure that decides the verdict; omitted if no such failure occurs
     * @param duplicates true if a transaction took effect twice in a run of the verdict; omitted otherwise
     * @param failure the failure with the longest outage; omitted unless the RTO is missed, and up to 0.14.0
     * @param phase the id of the longest recovery phase of that outage; omitted if it is unknown
     */
    @JsonPropertyOrder({
        "objective",
        "rto",
        "rpo",
        "rto-verdict",
        "rpo-verdict",
        "share",
        "duplicates",
        "failure",
        "phase"
    })
    public record JudgedObjective(
            @JsonProperty(required = true) StatedObjective objective,
            @JsonProperty(required = true) Double rto,
            @JsonProperty(required = true) Double rpo,

            @JsonProperty("rto-verdict") @JsonInclude(JsonInclude.Include.NON_NULL)
            Verdict rtoVerdict,

            @JsonProperty("rpo-verdict") @JsonInclude(JsonInclude.Include.NON_NULL)
            Verdict rpoVerdict,

            @JsonInclude(JsonInclude.Include.NON_NULL) RunShare share,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean duplicates,
            @JsonInclude(JsonInclude.Include.NON_NULL) String failure,
            @JsonInclude(JsonInclude.Include.NON_NULL) String phase) {
        /** Returns the verdict on RTO and RPO together. */
        public Verdict verdict() {
            Verdict both = VerdictRules.worst(rtoVerdict, rpoVerdict);
            return both == null ? Verdict.MET : both;
        }
    }

    /**
     * The annual risk of one architecture.
     *
     * @param architecture the name of the architecture
     * @param minutesAway the minutes of downtime in a year, for the users of any region; null with an {@code error}
     * @param commitsLost the acknowledged commits that failures lose or silently overwrite in a year; null with an {@code error}
     * @param anyLost the probability that any acknowledged commit is lost or overwritten; null with an {@code error}
     * @param longer the probability of an outage that exceeds each length, the shortest first
     * @param causes the downtime by the failure that causes it, the largest first
     * @param parts the downtime by recovery phase, the largest first
     * @param changes single settings that reduce the downtime, the most effective first
     * @param rates the same figures for other failure rates
     * @param runs the number of runs behind the figures, including those that judged an objective
     * @param error why there are no figures; left out if there are
     * @param availability annual availability by time, 0 to 1; derived from {@code minutesAway}
     * @param objectives the scenario's objectives, each against the worst single failure of its type
     * @param notRun the combinations of two failures that no run covered, the most frequent first
     * @param overwrites true if the architecture silently overwrote updates in the runs, also in normal operation. Up to 0.13.0, none of them counts as lost
     * @param unrecovered the failures from which the architecture does not recover before their repair
     * @param duplicates true if a transaction took effect twice in some run; left out otherwise, and up to 0.12.0
     */
    @JsonPropertyOrder({
        "architecture",
        "minutes-away",
        "commits-lost",
        "p-lost",
        "p-longer",
        "causes",
        "parts",
        "changes",
        "rates",
        "runs",
        "error",
        "availability",
        "objectives",
        "not-run",
        "overwrites",
        "unrecovered",
        "duplicates"
    })
    public record RiskOfDesign(
            @JsonProperty(required = true) String architecture,

            @JsonProperty(value = "minutes-away", required = true)
            BoundedFigure minutesAway,

            @JsonProperty(value = "commits-lost", required = true)
            BoundedFigure commitsLost,

            @JsonProperty(value = "p-lost", required = true) BoundedFigure anyLost,

            @JsonProperty(value = "p-longer", required = true)
            List<LongerAway> longer,

            @JsonProperty(required = true) List<ShareOfMinutes> causes,
            @JsonProperty(required = true) List<ShareOfMinutes> parts,
            @JsonProperty(required = true) List<SavingChange> changes,
            @JsonProperty(required = true) List<OtherRate> rates,
            @JsonProperty(required = true) int runs,
            @JsonInclude(JsonInclude.Include.NON_NULL) String error,
            @JsonInclude(JsonInclude.Include.NON_NULL) BoundedFigure availability,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<JudgedObjective> objectives,
            @JsonProperty("not-run") List<NotRun> notRun,
            boolean overwrites,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<UnrecoveredFailure> unrecovered,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean duplicates) {
        public RiskOfDesign {
            longer = Frozen.list(longer);
            causes = Frozen.list(causes);
            parts = Frozen.list(parts);
            changes = Frozen.list(changes);
            rates = Frozen.list(rates);
            objectives = Frozen.list(objectives);
            notRun = Frozen.list(notRun);
            unrecovered = Frozen.list(unrecovered);
            if (availability == null && minutesAway != null) {
                availability = new BoundedFigure(
                        uptime(minutesAway.mean()), uptime(minutesAway.high()), uptime(minutesAway.low()));
            }
        }

        private static double uptime(double minutesDown) {
            return Math.max(0, 1 - minutesDown / YEAR_MINUTES);
        }

        /** Returns the verdict on all objectives; null if the scenario states none. */
        public Verdict verdict() {
            return VerdictRules.worst(
                    objectives.stream().map(JudgedObjective::verdict).toList());
        }

        /** A design that failed. */
        public static RiskOfDesign failed(String architecture, String error) {
            return new RiskOfDesign(
                    architecture,
                    null,
                    null,
                    null,
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    0,
                    error,
                    null,
                    List.of(),
                    List.of(),
                    false,
                    List.of(),
                    false);
        }

        /** The probability of a time away that is longer than one that was asked for, in seconds. */
        public LongerAway longerThan(double seconds) {
            return longer.stream()
                    .filter(each -> each.than() == seconds)
                    .findFirst()
                    .orElseThrow();
        }
    }
}
