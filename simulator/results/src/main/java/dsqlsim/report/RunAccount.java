package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dsqlsim.report.SettledState.SettledStatus;
import dsqlsim.report.WorkloadPeriod.PeriodKind;
import dsqlsim.text.Figures;
import java.util.List;
import java.util.regex.Matcher;

/**
 * The part of one run's summary that a row of a sweep, a comparison or a diff shows.
 *
 * @param seed the seed of the run
 * @param database the architecture, or the name of RDS
 * @param command the {@code run} command that repeats the run
 * @param inputs the system, the load, the clients, the faults and the objectives
 * @param assumed the summary's Assumed lines
 * @param effect the verdict and the longest outage
 * @param workloads the downtime and the unserved requests of each workload
 * @param states the steady periods of the workloads
 * @param notes sentences on figures that are approximate, missing or from another run
 */
public record RunAccount(
        long seed,
        String database,
        String command,
        List<SummaryLine> inputs,
        List<String> assumed,
        RunEffect effect,
        List<WorkloadEffect> workloads,
        List<SteadyState> states,
        List<String> notes) {

    /**
     * The verdict and the longest outage of a run.
     *
     * @param status the status of the run
     * @param rto the longest downtime with its kind; null if no fault was tested
     * @param close true if a downtime is so near its objective that another seed can change the verdict
     * @param cause the recorded cause, as a clause; null without an outage
     * @param phase the longest phase with its length; null if none is recorded
     * @param setting the setting that the outage waited for, if a replay has confirmed it or it is a full pool; otherwise null,
     *     as is its {@code value}
     * @param value the value of the setting in {@code setting}
     * @param assumed true if the value of the setting in {@code setting} is not published
     * @param misses a sentence with the cause of each missed objective
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record RunEffect(
            RunStatus status,
            Extent rto,
            boolean close,
            String cause,
            String phase,
            @JsonProperty("waited-for") String setting,
            String value,
            boolean assumed,
            List<String> misses) {}

    /**
     * The downtime and the unserved requests of one workload. A count is null if it is unknown.
     *
     * @param name the name of the workload
     * @param downtime the downtime as text; null if no fault was tested
     * @param failed the requests that failed after all retries
     * @param late the requests that were late
     * @param unfinished the backlog at the end of the run; null without one
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record WorkloadEffect(String name, String downtime, Long failed, Long late, Long unfinished) {}

    /**
     * A period of one workload without an outage or a backlog. Latencies are in seconds, and null without a sample.
     *
     * @param workload the name of the workload
     * @param state the name of the state in the report
     * @param abortRate the abort rate as text, with its 95 % interval
     * @param commitMean the mean commit latency
     * @param readP99 the 99th percentile of the latency of read-only transactions
     * @param writeP99 the 99th percentile of that latency
     * @param writeMean the mean latency of transactions that write
     * @param period the key of the settled state that this row has; null without one, and up to 0.10.0
     * @param pooledAbortRate that state's abort rate in all runs, as text; null for a single run
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record SteadyState(
            String workload,
            String state,
            @JsonProperty("abort-rate") String abortRate,
            @JsonProperty("commit-mean") Double commitMean,
            @JsonProperty("read-p99") Double readP99,
            @JsonProperty("write-p99") Double writeP99,
            @JsonProperty("write-mean") Double writeMean,
            String period,
            @JsonProperty("pooled-abort-rate") String pooledAbortRate) {

        private SteadyState pooling(String fault, SettledState state) {
            PeriodKind kind =
                    state.status() == SettledStatus.REPAIRED ? PeriodKind.AFTER_REPAIR : PeriodKind.WITH_FAULT;
            boolean before = periodKey(PeriodKind.BEFORE, null).equals(period);
            boolean after = state.status().isSteady() && periodKey(kind, fault).equals(period);
            return state.of(workload)
                    .map(each -> before ? each.before() : after ? each.after() : null)
                    .filter(each -> each.abortRate() != null && !abortRate.equals(Figures.NONE))
                    .map(each -> Figures.share(each.abortRate(), each.attempts()) + " ("
                            + AbortSample.text(each.interval()) + ") in " + Figures.count(state.runs()) + " runs")
                    .map(text -> new SteadyState(
                            workload, this.state, abortRate, commitMean, readP99, writeP99, writeMean, period, text))
                    .orElse(this);
        }
    }

    /** Returns the name by which runs match a period, although its times differ. */
    public static String periodKey(PeriodKind kind, String fault) {
        return switch (kind) {
            case BEFORE -> "before";
            case WITH_FAULT -> "with " + fault;
            case AFTER_REPAIR -> "after " + fault;
        };
    }

    /** Returns this account with the pooled abort rates before and after a fault. A state of one run changes nothing. */
    public RunAccount pooling(String fault, SettledState state) {
        List<SteadyState> pooled = states.stream()
                .map(each -> state.runs() == null ? each : each.pooling(fault, state))
                .toList();
        return new RunAccount(seed, database, command, inputs, assumed, effect, workloads, pooled, notes);
    }

    public RunRank rank() {
        return new RunRank(
                effect.rto,
                effect.status,
                workloads.stream()
                        .filter(each -> each.failed != null)
                        .mapToLong(WorkloadEffect::failed)
                        .sum());
    }

    public RunAccount withEffect(RunEffect other) {
        return new RunAccount(seed, database, command, inputs, assumed, other, workloads, states, notes);
    }

    public RunAccount withCommand(String line) {
        return new RunAccount(seed, database, line, inputs, assumed, effect, workloads, states, notes);
    }

    /** Returns this account with the highest price of the row's runs, as {@code run --repeat} shows it. */
    public RunAccount costing(Double dollars) {
        return dollars == null ? this : replacing("[^ ]+ a month", Figures.value(dollars, "USD") + " a month");
    }

    /** Returns this account with another monthly price, such as a range. */
    public RunAccount priced(String dollars) {
        return replacing("about [^;]*? a month", "about " + dollars + " a month");
    }

    private RunAccount replacing(String pattern, String text) {
        String price = Matcher.quoteReplacement(text);
        List<SummaryLine> priced = inputs.stream()
                .map(each -> each.label().equals("System")
                        ? new SummaryLine(each.label(), each.text().replaceFirst(pattern, price))
                        : each)
                .toList();
        return new RunAccount(seed, database, command, priced, assumed, effect, workloads, states, notes);
    }
}
