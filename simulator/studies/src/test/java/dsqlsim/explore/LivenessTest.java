package dsqlsim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.explore.check.CheckedRun;
import dsqlsim.explore.check.Violation;
import dsqlsim.explore.generator.Budget;
import dsqlsim.explore.generator.LastingFault;
import dsqlsim.testing.Campaign;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Observer;
import dsqlsim.txn.Plan;
import dsqlsim.vocabulary.EventTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The liveness property of DSQL. From 45 s after one lasting fault until two stable times later, the clients of each zone get 98 % of
 * their requests served within 1.5 s, and a shard has at most three elections. {@code -Ddsqlsim.liveness.cases} sets the number of seeds.
 */
@Tag("slow")
class LivenessTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long FROM = LastingFault.JUDGED_FROM_SECONDS * SECOND;
    private static final long TO = LastingFault.JUDGED_TO_SECONDS * SECOND;
    private static final String DETECTOR_OFF = "settings: {health.detector: off}\n";

    @Test
    @Tag("campaign")
    void everyZoneIsServedDespiteOneLastingFault() throws Exception {
        List<String> failed = new ArrayList<>();
        for (int seed : Campaign.seeds(Integer.getInteger("dsqlsim.liveness.cases", Campaign.size(1, 150, 1_000)))) {
            LastingFault fault = new LastingFault(seed);
            List<String> problems = problems(fault, fault.text, new Service(fault));
            if (!problems.isEmpty()) {
                failed.add(problems + " in\n" + fault.text);
            }
        }
        assertThat(failed).isEmpty();
    }

    /** If every zone is served with the detector off, every zone is served with it on. */
    @Test
    @Tag("campaign")
    void theDetectorDoesNoHarm() throws Exception {
        List<String> failed = new ArrayList<>();
        for (int seed : Campaign.seeds(Integer.getInteger("dsqlsim.liveness.cases", Campaign.size(1, 60, 300)))) {
            LastingFault cluster = new LastingFault(seed);
            String text = cluster.withMildFaults();
            Service on = service(cluster, text);
            if (on.unservedRegions().isEmpty()) {
                continue;
            }
            Service off = service(cluster, text + DETECTOR_OFF);
            if (off.unservedRegions().isEmpty() && !(on.soughtEviction && off.isInBand())) {
                failed.add("served of offered, by zone: " + on.counts() + " in\n" + text);
            }
        }
        assertThat(failed).isEmpty();
    }

    private static Budget budget(String text) {
        return text.contains("lie:") ? Budget.LIES : Budget.ANY;
    }

    private static Service service(LastingFault cluster, String text) throws Exception {
        Service service = new Service(cluster);
        assertThat(CheckedRun.run(CheckedRun.read(text), budget(text), service).violations())
                .as(text)
                .allMatch(each -> each.check().equals(Violation.STUCK));
        return service;
    }

    static List<String> problems(LastingFault fault, String text, Service service) throws Exception {
        List<String> problems = new ArrayList<>();
        CheckedRun.run(CheckedRun.read(text), budget(text), service).violations().stream()
                .filter(each -> !each.check().equals(Violation.STUCK)) // That check assumes that faults end.
                .forEach(each -> problems.add(each.check() + ": " + each.anomaly()));
        List<String> unserved = service.unservedRegions();
        boolean live = unserved.size() <= 1 && fault.excusable.containsAll(unserved);
        if (!live && !(service.keptRegion && service(fault, text + DETECTOR_OFF).isInBand())) {
            problems.add("served of offered, by zone: " + service.counts());
        }
        for (Map.Entry<Integer, Integer> shard : service.elections.entrySet()) {
            if (shard.getValue() > 3 && !(service.keptRegion && evictionWouldHarm(fault, text))) {
                problems.add(shard.getValue() + " elections in shard " + shard.getKey());
            }
        }
        return problems;
    }

    /** Only an eviction stops the elections that each drop causes. The two properties conflict if the clients are served without it. */
    private static boolean evictionWouldHarm(LastingFault fault, String text) throws Exception {
        Service off = service(fault, text + DETECTOR_OFF);
        return off.unservedRegions().isEmpty() || off.isInBand();
    }

    /** Counts the requests of each workload that were offered in the judged period, and those that succeeded in time. */
    static class Service implements Observer {
        private final List<String> regions;
        private final int[] offered;
        private final int[] served;
        private final Map<Integer, Integer> elections = new TreeMap<>();
        private boolean keptRegion;
        private boolean soughtEviction;

        Service(LastingFault fault) {
            regions = fault.clientRegions;
            offered = new int[regions.size()];
            served = new int[regions.size()];
        }

        @Override
        public void offered(int workload, int region, long transaction, Plan plan, long now) {
            offered[workload] += now >= FROM && now < TO ? 1 : 0;
        }

        @Override
        public void finished(long transaction, Attempt last, boolean succeeded, int attempts) {
            if (succeeded && last.offeredAt >= FROM && last.offeredAt < TO && last.endedAt - last.offeredAt <= 1.5e9) {
                served[last.plan.workload]++;
            }
        }

        @Override
        public void noted(String type, String subject, String detail, long now) {
            keptRegion |= type.equals(EventTypes.REGION_KEPT);
            soughtEviction |= type.equals(EventTypes.REGION_DEGRADED);
        }

        @Override
        public void happened(String type, int node, int shard, long epoch, long now) {
            if (type.equals(EventTypes.ELECTED) && now >= FROM && now < TO) {
                elections.merge(shard, 1, Integer::sum);
            }
        }

        List<String> unservedRegions() {
            List<String> unserved = new ArrayList<>();
            for (int i = 0; i < offered.length; i++) {
                if ((offered[i] == 0 || served[i] < 0.98 * offered[i]) && !unserved.contains(regions.get(i))) {
                    unserved.add(regions.get(i));
                }
            }
            return unserved;
        }

        /** Returns true if the worst zone is so near the detector's threshold that chance decides on an eviction. */
        boolean isInBand() {
            double worst = 1;
            for (int i = 0; i < offered.length; i++) {
                worst = Math.min(worst, (double) served[i] / offered[i]);
            }
            return worst >= 0.95 && worst <= 0.995;
        }

        List<String> counts() {
            List<String> counts = new ArrayList<>();
            for (int i = 0; i < offered.length; i++) {
                counts.add(served[i] + "/" + offered[i]);
            }
            return counts;
        }
    }
}
