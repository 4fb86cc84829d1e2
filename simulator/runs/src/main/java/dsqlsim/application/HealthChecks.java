package dsqlsim.application;

import dsqlsim.architecture.Client;
import dsqlsim.architecture.Connection;
import dsqlsim.architecture.Gateway;
import dsqlsim.architecture.Outlook;
import dsqlsim.ledger.Settings;
import dsqlsim.service.HealthPage;
import dsqlsim.service.Inquiry.Respondent;
import dsqlsim.service.Route53;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.workload.ApplicationSpec.SwitchKind;
import dsqlsim.workload.Hosting.ZoneInstances;
import dsqlsim.workload.JdbcClients;
import dsqlsim.workload.RoutingSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.world.Geography;
import dsqlsim.world.World;
import java.util.ArrayList;
import java.util.List;

/** The Route 53 health checks of one workload's application, at home and on the standby. */
final class HealthChecks {
    /** Probes beyond the failure threshold that a change of health can take. */
    private static final int EXTRA_PROBES = 4;

    /** The quantile of the propagation time that counts as its upper bound. */
    private static final double BOUND = 0.9999;

    final Route53 route53;
    private final World world;
    private final PendingSteps steps;
    private final WorkloadSpec spec;
    private final int workload;
    private final List<ProbedFleet> probed = new ArrayList<>();
    private final long reactionNanos;
    private Runnable onPublished = () -> {};

    /** The last time at which an instance or the result of a probe changed. */
    private long changedAtNanos;

    HealthChecks(
            World world,
            PendingSteps steps,
            Settings settings,
            Gateway database,
            int workload,
            List<RegionalFleet> fleets) {
        this.steps = steps;
        this.world = world;
        this.workload = workload;
        spec = fleets.get(0).spec();
        String prefix = spec.name() + ".";
        Respondent[] pages = new Respondent[world.geography().hostRegions()];
        boolean[] checked = new boolean[pages.length];
        for (RegionalFleet fleet : fleets) {
            ProbedFleet each = new ProbedFleet(fleet, probed.size());
            probed.add(each);
            pages[fleet.region] = new HealthPage(world, fleet.region, database, prefix, each);
            checked[fleet.region] = true;
        }
        Settings checks =
                spec.application().switchKind() == SwitchKind.ACCELERATOR ? ofAccelerator(settings) : settings;
        List<String> unchecked =
                spec.application().switchKind() == SwitchKind.DNS ? Route53.unchecked(settings) : List.of();
        route53 = new Route53(world, checks, pages, checked, unchecked, prefix, this::published);
        reactionNanos =
                (long) ((checks.number("route53.failure-threshold") + EXTRA_PROBES) * checks.nanos("route53.interval"))
                        + settings.distribution("route53.propagation").quantile(BOUND);
    }

    /** An accelerator's check options do not apply to a load balancer. Its delay is simulated as three probes. */
    private static Settings ofAccelerator(Settings settings) {
        long millis = Math.max(1, settings.nanos("application.accelerator-delay") / 3_000_000);
        return settings.with("route53.interval", millis + "ms").with("route53.failure-threshold", "3");
    }

    /** Starts the checks. The action runs whenever the published health of a region changes. */
    void begin(Runnable action) {
        onPublished = action;
        route53.begin();
    }

    /** The published health of the fleet with an index. */
    boolean isHealthy(int fleet) {
        return probed.get(fleet).healthy;
    }

    void instancesChanged() {
        changedAtNanos = world.now();
    }

    /** Returns the present time while the published health may still change, and otherwise {@link Outlook#NONE}. */
    long deadlineNanos() {
        boolean behind =
                probed.stream().anyMatch(each -> each.healthy != each.lastProbe || each.healthy != each.isServing());
        return behind ? Outlook.whileRunning(world.now(), changedAtNanos, reactionNanos) : Outlook.NONE;
    }

    /** An accelerator checks the load balancer, whose own checks must fail too. The two delays add up. */
    private void published(int region, boolean healthy) {
        ProbedFleet target = probed.get(probed.get(0).fleet.region == region ? 0 : 1);
        int change = ++target.changes;
        if (!healthy && spec.application().switchKind() == SwitchKind.ACCELERATOR) {
            steps.after(target.fleet.detectionNanos(), () -> {
                if (target.changes == change) {
                    setHealth(target, false);
                }
            });
        } else if (target.healthy != healthy) {
            setHealth(target, healthy);
        }
    }

    private void setHealth(ProbedFleet target, boolean healthy) {
        target.healthy = healthy;
        world.observer()
                .noted(
                        healthy ? EventTypes.APPLICATION_HEALTHY : EventTypes.APPLICATION_UNHEALTHY,
                        spec.name(),
                        "in " + world.geography().regionName(target.fleet.region)
                                + (spec.application().switchKind() == SwitchKind.ACCELERATOR
                                        ? ", for the accelerator"
                                        : ""),
                        world.now());
        onPublished.run();
    }

    /** A fleet as its health page sees it. */
    private final class ProbedFleet implements HealthPage.ProbedApplication {
        final RegionalFleet fleet;
        boolean healthy = true;
        boolean lastProbe = true;
        int changes;
        private final int endpoint;

        /** Connection ids of probes are negative, and above those of the database's own health pages in magnitude. */
        private final long firstId;

        ProbedFleet(RegionalFleet fleet, int index) {
            this.fleet = fleet;
            Geography places = world.geography();
            RoutingSpec routing = fleet.spec().routing();
            endpoint = routing.failover().contains(fleet.spec().region())
                    ? fleet.region
                    : places.regionIndex(routing.home());
            firstId = (2L * workload + index + 1) << 48;
        }

        @Override
        public boolean isServing() {
            return fleet.isServing();
        }

        @Override
        public Connection probeConnection(long number, Client client) {
            if (!spec.application().deepProbe()) {
                return null;
            }
            ZoneInstances zone = fleet.probed(number);
            Connection connection =
                    new Connection(~(firstId + number), workload, fleet.region, zone.index(), endpoint, client);
            connection.usesJava = JdbcClients.usesJdbc(spec.client().libraries());
            zone.attach(connection);
            return connection;
        }

        @Override
        public void probed(boolean found) {
            if (found != lastProbe) {
                lastProbe = found;
                changedAtNanos = world.now();
            }
        }
    }
}
