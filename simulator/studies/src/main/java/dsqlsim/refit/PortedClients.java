package dsqlsim.refit;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.scenario.Scenario;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.RoutingSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Gives the clients of a file the endpoints and retries that another architecture needs. */
record PortedClients(Scenario original, Architecture to, List<String> regions) {
    /** The number of attempts that most official DSQL connectors make. */
    private static final int ATTEMPTS = 4;

    /** Returns true for clients that move to DSQL and do not retry. A schedule states each of its attempts. */
    static boolean needsRetries(Scenario original, WorkloadSpec workload, Architecture to) {
        return to.family() == Family.DSQL
                && original.topology().design().family() != Family.DSQL
                && workload.retry().attempts() == 1
                && !(workload.arrivals() instanceof ArrivalsSpec.Schedule);
    }

    /** Edits the workloads of the file, and returns the sentences. */
    List<String> write(YamlMap file) {
        List<String> retrying = new ArrayList<>();
        boolean failover = false;
        List<YamlMap> written = file.list("workload").maps();
        for (int i = 0; i < written.size(); i++) {
            WorkloadSpec workload = original.workloads().get(i);
            RoutingSpec routing = workload.routing();
            if (!to.span().several()) {
                useOnlyHome(written.get(i), routing);
            } else if (needsFailover(routing)) {
                addFailover(written.get(i), workload);
                failover = true;
            } else if (usesNearest(written.get(i), workload)
                    && !routing.failover().isEmpty()) {
                // Another endpoint can be the nearest one that serves, so the list needs the former one too.
                section(written.get(i), "routing")
                        .put(
                                "failover",
                                Stream.concat(Stream.of(routing.home()), routing.failover().stream())
                                        .toList());
            }
            if (needsRetries(original, workload, to)) {
                section(written.get(i), "retry")
                        .put("attempts", ATTEMPTS)
                        .put("errors", "conflicts")
                        .remove("unknown");
                retrying.add(workload.name());
            }
        }
        List<String> sentences = new ArrayList<>();
        if (failover) {
            sentences.add("has an endpoint in each region, and its clients fail over to the others (routing.failover)");
        }
        if (!retrying.isEmpty()) {
            sentences.add("needs clients that retry conflicts, so "
                    + (retrying.size() == written.size() ? "they" : "those of " + String.join(", ", retrying))
                    + " get " + ATTEMPTS + " attempts (retry)");
        }
        return sentences;
    }

    /** A global database has one endpoint, which follows its writer. Clients that had several endpoints keep their choice. */
    private boolean needsFailover(RoutingSpec routing) {
        Architecture from = original.topology().design();
        boolean hadOne = !from.span().several() || from.family() == Family.AURORA;
        return hadOne && to.family() != Family.AURORA && routing.failover().isEmpty();
    }

    private void useOnlyHome(YamlMap workload, RoutingSpec routing) {
        if (!routing.home().equals(regions.get(0)) || !routing.failover().isEmpty()) {
            section(workload, "routing")
                    .put("home", regions.get(0))
                    .remove("failover")
                    .remove("policy")
                    .remove("weights");
        }
    }

    /** An unstated home stays unstated, so that clients and their standby use the endpoint of their own region. */
    private void addFailover(YamlMap written, WorkloadSpec workload) {
        YamlMap routing = section(written, "routing");
        if (routing.has("weights")) {
            routing.remove("policy")
                    .remove("weights")
                    .put("home", workload.routing().home());
        }
        String home = routing.has("home") ? workload.routing().home() : workload.region();
        List<String> ordered =
                usesNearest(written, workload) ? NearbyRegions.byDistance(home, regions, original.settings()) : regions;
        routing.put(
                "failover", ordered.stream().filter(each -> !each.equals(home)).toList());
    }

    /** Returns true for clients whose region has no endpoint, and whose routing names no home. */
    private boolean usesNearest(YamlMap written, WorkloadSpec workload) {
        return !regions.contains(workload.region())
                && !(written.get("routing") instanceof YamlMap routing
                        && (routing.has("home") || routing.has("weights")));
    }

    private static YamlMap section(YamlMap parent, String key) {
        return parent.get(key) instanceof YamlMap map ? map : parent.map(key).flow();
    }
}
