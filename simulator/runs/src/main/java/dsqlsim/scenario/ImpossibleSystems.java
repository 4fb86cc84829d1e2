package dsqlsim.scenario;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.ledger.Ledger;
import dsqlsim.ledger.Preset;
import dsqlsim.ledger.Settings;
import dsqlsim.scenario.Rules.RegionRule;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.RdsDeployment;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.workload.RoutingSpec.Reads;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;

/** Finds the parts of a scenario that the real service does not offer. Such a scenario runs, but does not pass. */
public final class ImpossibleSystems {
    private static final String MAX_AGE = "router.connection-max-age";
    private static final String TRANSACTION_AGE = "limits.transaction-age";
    /** The quotas of DSQL that AWS does not raise. */
    private static final List<String> FIXED_QUOTAS = List.of(
            "router.connect-rate", "router.connect-burst", MAX_AGE, "limits.rows", "limits.bytes", TRANSACTION_AGE);

    private final Scenario scenario;
    private final Architecture design;
    /** A copy, so that no setting counts as used by the run. */
    private final Settings settings;

    private final List<Doubt> found = new ArrayList<>();

    private ImpossibleSystems(Scenario scenario) {
        this.scenario = scenario;
        this.design = scenario.topology().design();
        this.settings = scenario.settings().remembering();
    }

    static List<Doubt> of(Scenario scenario) {
        ImpossibleSystems checks = new ImpossibleSystems(scenario);
        if (checks.design.family() != Family.DSQL) {
            checks.isolation();
            checks.readers();
            checks.proxy();
        } else if (scenario.preset() != Preset.IDEAL) {
            checks.dsql();
        }
        return checks.found;
    }

    /** Returns true if a setting is above a quota of DSQL that AWS does not raise. */
    public static boolean exceedsFixedQuota(Settings settings, String id) {
        return FIXED_QUOTAS.contains(id) && amount(settings, id) > amount(settings.with(id, quotaOf(id)), id);
    }

    private static String quotaOf(String id) {
        return Ledger.find(id).orElseThrow().awsSingle();
    }

    private void add(String reason, String step) {
        found.add(Doubt.of(WarningKind.IMPOSSIBLE_SYSTEM, reason, step));
    }

    private void dsql() {
        if (scenario.isolation() == Scenario.Isolation.SERIALIZABLE) {
            add("Aurora DSQL has no serializable isolation level", "set 'isolation: snapshot'");
        }
        new RegionRule(scenario)
                .unavailable()
                .ifPresent(each -> add(each, "choose regions that 'dsqlsim regions' lists"));
        FIXED_QUOTAS.stream().filter(settings::overridden).forEach(this::quota);
    }

    private void quota(String id) {
        if (exceedsFixedQuota(settings, id)) {
            add(
                    id + " = " + settings.text(id) + " exceeds DSQL's quota of " + quotaOf(id)
                            + ", which AWS does not raise",
                    "remove that setting");
        }
    }

    private static double amount(Settings settings, String id) {
        return id.equals(MAX_AGE) || id.equals(TRANSACTION_AGE) ? (double) settings.nanos(id) : settings.number(id);
    }

    private void isolation() {
        if (scenario.isolation() != Scenario.Isolation.SERIALIZABLE) {
            return;
        }
        if (design.family() == Family.ACTIVE_ACTIVE) {
            add("active-active replicas have no serializable isolation level", "set 'isolation: snapshot'");
        } else if (hasReaders() && scenario.workloads().stream().anyMatch(ImpossibleSystems::usesReader)) {
            add("PostgreSQL refuses a serializable transaction on a reader", "set routing.reads to writer");
        }
    }

    /** A transaction that writes or locks a row goes to the writer. One with steps can skip its writes. */
    private static boolean usesReader(WorkloadSpec workload) {
        return workload.routing().reads() == Reads.READER
                && workload.transactions().stream()
                        .anyMatch(each -> each.script() != null || each.writes() + each.forUpdate() == 0);
    }

    private boolean hasReaders() {
        if (design.family() == Family.SELF_MANAGED) {
            return !settings.text("self-managed.standby").equals("none");
        }
        return design.family() == Family.AURORA && (design.span().several() || settings.number("aurora.readers") > 0);
    }

    private void readers() {
        RdsDeployment rds = RdsDeployment.of(design.name(), settings::text);
        if (rds.isInstance() && settings.number("aurora.readers") > 1) {
            add("an RDS instance has at most one standby", "set aurora.readers to 0 or 1");
        } else if (rds == RdsDeployment.CLUSTER && settings.number("aurora.readers") != 2) {
            add("an RDS Multi-AZ cluster has exactly two readers", "set aurora.readers to 2");
        }
    }

    private void proxy() {
        if (ServiceWarnings.hasGlobalProxy(design, settings)
                && settings.text("aurora-global.write-forwarding").equals("session")) {
            add(
                    "RDS Proxy does not support write forwarding with session consistency",
                    "change aurora-global.write-forwarding");
        }
    }
}
