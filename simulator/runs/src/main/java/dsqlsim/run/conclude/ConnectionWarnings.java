package dsqlsim.run.conclude;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.ledger.AcuRange;
import dsqlsim.ledger.Preset;
import dsqlsim.ledger.Settings;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.scenario.OfferedLoad;
import dsqlsim.scenario.Scenario;
import dsqlsim.text.Figures;
import dsqlsim.txn.Deadline;
import dsqlsim.txn.Deadline.DeadlineKind;
import dsqlsim.vocabulary.ConnectionLimit;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.RdsDeployment;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.workload.RetrySpec;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Names the connection limits that a run has reached, or that a longer run would reach, and connection behaviour that it omits. */
record ConnectionWarnings(FinishedRun run) {
    private static final String MAX_AGE = "router.connection-max-age";

    private static final String COMPUTE = "cost.compute-per-statement";

    private static final String LATE_LIMIT =
            " Real clusters have accepted more than the documented burst at first, so a miss from a brief storm may not occur.";

    /** Aurora pauses an instance after this long without a connection, at the earliest. */
    private static final double PAUSE_SECONDS = 300;

    /** With this many expected requests in that time, one gap in a thousand is long enough for a pause. */
    private static final double BUSY_REQUESTS = 7;

    /** AWS documents about 15 s to resume, and 30 s after a long pause. */
    private static final double RESUME_SECONDS = 30;

    List<Warning> all() {
        List<Warning> warnings = new ArrayList<>();
        boolean dsql = run.architecture().family() == Family.DSQL;
        for (ConnectionLimit limit : ConnectionLimit.values()) {
            long refused = run.recorder().refusedConnections(limit);
            if (refused > 0) {
                warnings.add(new Warning(
                        WarningKind.SERVICE_LIMIT,
                        "The " + limit.subject + " refused " + Figures.counted(refused, "connection")
                                + " with SQLSTATE " + limit.sqlState + " (" + stated(limit.setting(dsql)) + ")."
                                + (limit == ConnectionLimit.RATE && !run.isDriven() ? LATE_LIMIT : "")));
            }
        }
        if (dsql) {
            addBurstAllowance(warnings);
        } else if (canPause(run.stated()) && !isOftenIdle(run.stated())) {
            warnings.add(
                    new Warning(
                            WarningKind.ASSUMED_INPUT,
                            stated(AcuRange.SETTING)
                                    + " lets an idle instance pause. This result assumes that the load never stops for 5 minutes."));
        }
        return warnings;
    }

    /** Returns the doubts about connection behaviour that the run omits. */
    List<Doubt> doubts() {
        return run.architecture().family() == Family.DSQL
                ? Stream.concat(closedConnections().stream(), unbilledConnections().stream())
                        .toList()
                : pause(run.stated());
    }

    /** AWS publishes no charge for a connection. One report suggests that it can exceed that of a small transaction. */
    private Optional<Doubt> unbilledConnections() {
        Scenario stated = run.stated();
        boolean limited = stated.expectations().stream().anyMatch(each -> each.kind() == MetricKind.COST);
        return stated.workloads().stream()
                .filter(each -> limited && each.connections().maxAgeNanos() == 0)
                .filter(_ -> stated.preset() != Preset.IDEAL
                        && !stated.settings().remembering().stated(COMPUTE))
                .findFirst()
                .map(each -> Doubt.of(
                                WarningKind.OMITTED_BEHAVIOUR,
                                each.name() + ": real DSQL may bill each request's connection, which this run omits",
                                "measure TotalDPU under this load, and fit " + COMPUTE + " to it")
                        .about(MetricKind.COST));
    }

    /** Returns the burst allowances that run out after the end of the run. */
    List<Deadline> draining() {
        List<Deadline> pending =
                run.isDriven() ? new ArrayList<>() : run.system().databaseDeadlines();
        pending.removeIf(each -> each.kind() != DeadlineKind.CONNECTION_BURST || each.dueNanos() <= run.endNanos());
        return pending;
    }

    private void addBurstAllowance(List<Warning> warnings) {
        for (Deadline each : draining()) {
            warnings.add(new Warning(
                    WarningKind.SERVICE_LIMIT,
                    "Clients connect to " + each.subject() + " faster than " + stated(each.setting())
                            + ". The burst allowance (" + stated("router.connect-burst") + ") runs out at about "
                            + Figures.moment(Math.ceil(each.dueNanos() / 1e9))
                            + ", after the end of this run. Connections then fail with SQLSTATE "
                            + ConnectionLimit.RATE.sqlState + "."));
        }
    }

    /** Each connection can fail one statement per age limit of the server. The default client retries that error. */
    private List<Doubt> closedConnections() {
        long limitNanos = run.scenario().settings().remembering().nanos(MAX_AGE);
        List<Doubt> doubts = new ArrayList<>();
        for (WorkloadSpec each : run.scenario().workloads()) {
            if (each.connections().maxAgeNanos() > limitNanos) {
                String reason =
                        each.name() + ": the client keeps connections longer than the server does (" + stated(MAX_AGE)
                                + "). A real driver can fail the next statement on a closed connection, which this run omits";
                double closed =
                        (double) run.clients().connections(each.name()) * (double) run.endNanos() / (double) limitNanos;
                doubts.add(Doubt.of(WarningKind.OMITTED_BEHAVIOUR, reason, "set a shorter connections.max-age")
                        .about(MetricKind.AVAILABILITY)
                        .within(each.retry().equals(RetrySpec.DEFAULT) ? 0 : closed));
            }
        }
        return doubts;
    }

    private static boolean canPause(Scenario scenario) {
        Settings settings = scenario.settings().remembering();
        return scenario.topology().design().family() == Family.AURORA
                && AcuRange.startsAtZero(settings)
                && !RdsDeployment.of(scenario.topology().design().name(), settings::text)
                        .isRds();
    }

    private static boolean isOftenIdle(Scenario scenario) {
        double perSecond = scenario.workloads().stream()
                .mapToDouble(each -> OfferedLoad.perSecond(each.arrivals()))
                .sum();
        return perSecond * PAUSE_SECONDS < BUSY_REQUESTS;
    }

    /** A request that resumes the instance is slow. It also fails, unless its client waits for long enough. */
    static List<Doubt> pause(Scenario scenario) {
        if (!canPause(scenario) || !isOftenIdle(scenario)) {
            return List.of();
        }
        Doubt doubt = Doubt.of(
                WarningKind.PAUSED_INSTANCE,
                AcuRange.SETTING + " = " + WaitSettings.textOf(scenario, AcuRange.SETTING)
                        + " lets an idle instance pause, which is not modelled."
                        + " The first connection after a pause can take over 15 s",
                "start that range at 0.5");
        boolean patient = scenario.workloads().stream()
                .allMatch(each -> Math.min(
                                        each.connections().connectTimeoutNanos(),
                                        Math.min(each.timeoutNanos(), each.deadlineNanos()))
                                / 1e9
                        > RESUME_SECONDS);
        Doubt slow = doubt.about(MetricKind.DOWNTIME, MetricKind.LATENCY).within(RESUME_SECONDS);
        return patient ? List.of(slow) : List.of(slow, doubt.about(MetricKind.AVAILABILITY));
    }

    private String stated(String parameter) {
        return parameter + " = " + WaitSettings.textOf(run.stated(), parameter);
    }
}
