package dsqlsim.scenario;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.ledger.Ledger;
import dsqlsim.ledger.Preset;
import dsqlsim.ledger.Settings;
import dsqlsim.vocabulary.ConnectionLimit;
import dsqlsim.vocabulary.RdsDeployment;
import dsqlsim.workload.WorkloadSpec;
import java.util.Map;

/** An outage of an unpublished length. A run simulates it if the scenario sets that length. Until the user states it, it is a doubt. */
public enum UnstatedTime {
    /** RDS replicates each write synchronously until it has detected the loss of its standby. */
    STANDBY_STALL("aurora.failover-detect", "real commits can wait for the lost standby", "measure that stall"),

    LOST_NODE(
            "application.lost-node-time",
            "users can keep the address of the load balancer's lost node",
            "measure how long they keep it"),

    APPLICATION_START(
            "application.start-time",
            "the application's instances need time to start when their power returns",
            "measure that time"),

    STORM_RECOVERY(
            ConnectionLimit.RECOVERY,
            "real DSQL can refuse new connections for minutes after a storm",
            "measure how long your cluster refuses them");

    /** A limit that health checks miss this often fails without the omitted outage. */
    private static final double SLOW_CHECKS_SHARE = 0.15;

    private final String setting;
    private final String reason;
    private final String measurement;

    UnstatedTime(String setting, String reason, String measurement) {
        this.setting = setting;
        this.reason = reason;
        this.measurement = measurement;
    }

    public String setting() {
        return setting;
    }

    /** Returns the outage as a clause. */
    public String reason() {
        return reason;
    }

    /** Returns the measurement that gives the length, as a lower-case imperative. */
    public String measurement() {
        return measurement;
    }

    /** Returns the step that ends the doubt, as a lower-case imperative. */
    public String step() {
        return measurement + ", and state it as " + setting;
    }

    /** Returns the upper end of the plausible range. */
    public double longestSeconds() {
        String high = Ledger.find(setting).orElseThrow().high();
        return Settings.of(Preset.IDEAL, false, Map.of(setting, high)).nanos(setting) / 1e9;
    }

    /** Returns true if a system can have this outage, and its scenario does not state the length. No measurement gives zero. */
    public boolean isMissingFrom(Scenario scenario) {
        Settings settings = scenario.settings().remembering(); // On a copy, no setting counts as used.
        if (scenario.preset() == Preset.IDEAL || (settings.stated(setting) && settings.nanos(setting) > 0)) {
            return false;
        }
        return switch (this) {
            case STANDBY_STALL ->
                RdsDeployment.of(scenario.topology().design().name(), settings::text) == RdsDeployment.MULTI_AZ;
            case LOST_NODE ->
                scenario.workloads().stream().anyMatch(WorkloadSpec::usesBalancerNodes)
                        && slowCheckSeconds(scenario) < longestSeconds();
            case APPLICATION_START -> scenario.workloads().stream().anyMatch(WorkloadSpec::hosted);
            case STORM_RECOVERY -> scenario.topology().design().family() == Family.DSQL;
        };
    }

    /** Returns the RTO limit below which the load balancer's health checks alone fail a lost zone. */
    public static double slowCheckSeconds(Scenario scenario) {
        Settings settings = scenario.settings().remembering();
        return settings.distribution("application.health-check").quantile(1 - SLOW_CHECKS_SHARE) / 1e9;
    }
}
