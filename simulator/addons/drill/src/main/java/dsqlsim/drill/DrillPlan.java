package dsqlsim.drill;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.cli.Driller.DrillException;
import dsqlsim.cli.Driller.DrillRequest;
import dsqlsim.diagnosis.DrillReading;
import dsqlsim.scenario.Scenario;
import dsqlsim.text.Figures;
import dsqlsim.txn.Plan;
import dsqlsim.txn.Verb;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.Clients;
import dsqlsim.workload.Keyspace;
import dsqlsim.workload.RoutingSpec;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The load that a drill will put on the database, and the parts of the scenario that it cannot reproduce. */
final class DrillPlan {
    /** Each connection needs a thread, and an outage fills every pool. */
    static final int MOST_CONNECTIONS = 2000;
    /** A statement has one parameter for each row, and the protocol allows 65,535. */
    private static final int MOST_TRANSACTION_ROWS = 30_000;

    private static final int SAMPLED_TRANSACTIONS = 200;

    private static final int HEALTH_CHECK_SESSIONS = 4;

    final Keyspace keyspace;
    /** The kinds of statement that typical transactions use. */
    final Set<Verb> verbs = EnumSet.of(Verb.READ);

    private final DrillRequest request;
    private final Scenario scenario;

    DrillPlan(DrillRequest request) throws DrillException {
        this.request = request;
        scenario = request.scenario();
        if (scenario.workloads().isEmpty()) {
            throw new DrillException("the scenario has no workload");
        }
        for (WorkloadSpec each : scenario.workloads()) {
            if (each.rowsMax() > MOST_TRANSACTION_ROWS) {
                throw new DrillException("workload '" + each.name() + "' has a transaction of more than "
                        + Figures.count(MOST_TRANSACTION_ROWS) + " rows");
            }
            if (each.arrivals() instanceof ArrivalsSpec.Closed closed && clients(closed) == 0) {
                throw new DrillException("--scale: workload '" + each.name() + "' would have no client");
            }
            if (each.arrivals() instanceof ArrivalsSpec.Schedule && request.scale() < 1) {
                throw new DrillException("--scale: workload '" + each.name() + "' has a fixed schedule");
            }
        }
        keyspace = Keyspace.of(scenario.workloads());
        for (List<Plan> plans :
                Clients.samplePlans(scenario.workloads(), SAMPLED_TRANSACTIONS, MOST_TRANSACTION_ROWS)) {
            for (Plan plan : plans) {
                for (int access = 0; access < plan.accesses(); access++) {
                    verbs.add(plan.verb(access));
                }
            }
        }
    }

    private long clients(ArrivalsSpec.Closed closed) {
        return Math.round(closed.count() * request.scale());
    }

    private long connections() {
        return scenario.workloads().stream()
                .mapToLong(each -> each.connections().pool())
                .sum();
    }

    void requireFewConnections() throws DrillException {
        if (connections() > MOST_CONNECTIONS) {
            throw new DrillException("the pools could open " + Figures.count(connections())
                    + " connections, and a drill allows " + Figures.count(MOST_CONNECTIONS)
                    + "; set connections.pool in each workload");
        }
    }

    /** The most sessions on one address. */
    long sessions() {
        return connections() + ownSessions();
    }

    /** The sessions outside the pools: the emulated health checks, and one for the drill's own work. */
    long ownSessions() {
        boolean checksHealth = routesByDns() || scenario.workloads().stream().anyMatch(WorkloadSpec::hosted);
        return (checksHealth ? HEALTH_CHECK_SESSIONS : 0) + 1L;
    }

    private boolean routesByDns() {
        return scenario.workloads().stream().anyMatch(each -> each.routing().by() != RoutingSpec.By.CLIENT);
    }

    /** The time for which the clients cache an address. If the scenario has no TTL, the system's resolver applies the real one. */
    long dnsSeconds() {
        boolean aurora = scenario.topology().design().family() == Family.AURORA;
        String ttl = aurora ? "aurora.dns-ttl" : "routing.dns-ttl";
        return aurora || routesByDns() || scenario.settings().overridden(ttl)
                ? Math.min(Integer.MAX_VALUE, Math.round(scenario.settings().nanos(ttl) / 1e9))
                : 1;
    }

    /** The lines that the user confirms. */
    List<String> lines(RealEndpoints endpoints, DrillSql sql) {
        List<String> lines = new ArrayList<>(List.of("Drill of " + scenario.name() + " on a real database:"));
        for (RealEndpoint each : endpoints.all()) {
            lines.add("  endpoint  " + each.address() + " for " + String.join(", ", endpoints.regionsOf(each)));
            each.target.origins().forEach(origin -> lines.add("            " + origin));
            if (!each.ignoredVariables.isEmpty()) {
                lines.add("            ignored variables: " + String.join(", ", each.ignoredVariables));
            }
        }
        for (WorkloadSpec each : scenario.workloads()) {
            lines.add("  load      " + each.name() + ": " + load(each.arrivals()) + ", with a pool of "
                    + Figures.count(each.connections().pool()));
        }
        // Several hosts can be proxies of one server.
        long hosts = endpoints.all().stream()
                .flatMap(each -> each.hosts().stream())
                .distinct()
                .count();
        lines.add("  sessions  up to " + Figures.counted(hosts * sessions(), "connection")
                + (hosts == 1
                        ? " to each server"
                        : ": " + Figures.count(sessions()) + " to each of " + hosts + " hosts"));
        lines.add("  DNS       addresses are cached for " + Figures.duration((double) dnsSeconds()));
        long rows = keyspace.tables().stream()
                .mapToLong(each -> Math.min(each.rows(), request.loadedRows()))
                .sum();
        lines.add("  duration  " + Figures.duration(request.durationNanos() / 1e9));
        lines.add("  rows      " + Figures.count(rows) + " of " + Figures.count(sql.rowBytes)
                + " bytes, and those that the load writes, in the "
                + (request.schema().isEmpty() ? "new" : "existing") + " schema " + sql.schema);
        for (int i = 0; i < request.injections().size(); i++) {
            lines.add("  fault     " + InjectedCommands.name(i) + " at "
                    + Figures.moment(request.injections().get(i).atNanos() / 1e9));
        }
        lines.add("  type      " + request.faultType().label()
                + (request.injections().isEmpty() ? ", for each outage that is seen" : ""));
        if (!request.cleanup().isEmpty()) {
            lines.add("  clean-up  your command runs at the end, also after Ctrl-C or an error");
        }
        warnings(sql.onDsql).forEach(each -> lines.add("  warning   " + each.text()));
        return lines;
    }

    private List<Warning> warnings(boolean onDsql) {
        List<String> found = new ArrayList<>();
        if (request.cleanup().isEmpty() && request.injections().size() > 1) {
            found.add("Ctrl-C skips the later commands. If one undoes a fault, also give it as --cleanup.");
        }
        if (request.schema().isEmpty()
                && (onDsql || scenario.topology().design().family() == Family.AURORA)) {
            found.add("The drill's DDL "
                    + (onDsql
                            ? "can abort transactions of other sessions with OC001"
                            : "can break a blue/green deployment")
                    + ". To avoid it, " + DrillSchema.WITHOUT_DDL + ".");
        }
        return Warning.all(WarningKind.DRILL_CONDITION, found);
    }

    private String load(ArrivalsSpec arrivals) {
        return switch (arrivals) {
            case ArrivalsSpec.OpenLoop open -> Figures.rate(open.ratePerSecond() * request.scale());
            case ArrivalsSpec.Closed closed -> Figures.counted(clients(closed), "client");
            case ArrivalsSpec.Schedule schedule ->
                Figures.counted(schedule.transactions().size(), "scheduled transaction");
        };
    }

    /** A sentence for each difference between the scenario and the drill. */
    List<String> caveats() {
        List<String> caveats = new ArrayList<>();
        if (scenario.around().cache() != null) {
            caveats.add("The drill has no cache, so every read went to the database.");
        }
        if (scenario.workloads().stream().anyMatch(each -> each.routing().reads() == RoutingSpec.Reads.READER)) {
            caveats.add("Reads went to the same URLs as writes, although the scenario sends them to readers.");
        }
        if (routesByDns()) {
            caveats.add(
                    "The drill emulated DNS routing with its own health checks. To measure real DNS, give its name as"
                            + " the only --url.");
        }
        if (DrillReading.stopsApplications(request.faultType().label())
                && scenario.workloads().stream().anyMatch(each -> each.application() == null)) {
            caveats.add("These figures cover only the database: the file does not say where the application runs.");
        }
        boolean locks = verbs.contains(Verb.LOCK) || verbs.contains(Verb.REFERENCES);
        if (locks && keyspace.tables().stream().anyMatch(each -> each.rows() > request.loadedRows())) {
            caveats.add("Only the first " + Figures.count(request.loadedRows())
                    + " rows of each table were loaded. A lock on an absent row blocks nothing; raise --rows.");
        }
        return caveats;
    }
}
