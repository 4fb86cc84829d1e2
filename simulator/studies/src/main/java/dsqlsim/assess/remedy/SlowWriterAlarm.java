package dsqlsim.assess.remedy;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.matrix.EverydayFailures;
import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.remedy.SystemChange.ChangeEffort;
import dsqlsim.fault.Slow;
import dsqlsim.yaml.YamlMap;
import java.util.List;
import java.util.Map;

/** Fails over from a slow writer. The database's own failure detection sees only a writer that no longer responds. */
final class SlowWriterAlarm implements Remedy {
    /** The probe's timeout is this many times the usual p99 latency, so that it ends no healthy probe. */
    private static final double LATENCY_FACTOR = 4;

    private static final long MIN_TIMEOUT_MILLIS = 250;

    @Override
    public List<SystemChange> propose(Symptom symptom) {
        SystemFile system = symptom.system();
        // All monitors share the probe's timeout.
        boolean applies = !symptom.losesData()
                && symptom.trial().target().fault().action() instanceof Slow
                && EverydayFailures.canFailOver(system)
                && system.servingRegions().size() == 1
                && system.scenario().around().monitors().isEmpty();
        if (!applies) {
            return List.of();
        }
        long millis = Math.max(MIN_TIMEOUT_MILLIS, (long)
                Math.ceil(1_000 * LATENCY_FACTOR * symptom.evidence().usualP99()));
        SystemChange change = SystemChange.ofFile(
                "Probe the writer every minute, and fail over automatically if it is slow (monitoring)",
                ChangeEffort.PROCESS,
                (file, changed) -> {
                    file.map("settings").put("monitoring.probe-timeout", millis + "ms");
                    file.list("monitoring").add(monitor(changed));
                });
        return List.of(change.withCaveat("An overload can then cause a failover."));
    }

    private static YamlMap monitor(SystemFile system) {
        String action = system.is(Family.AURORA) ? "promote-reader" : "switchover";
        return new YamlMap()
                .put("name", "slow-writer")
                .put("probe", "read")
                .put("every", "1m")
                .put("alarm", new YamlMap().flow().put("period", "1m").put("breaching", "1 of 1"))
                .put("reaction", "0s")
                .put(
                        "action",
                        new YamlMap()
                                .flow()
                                .put(action, Map.of("to", system.regions().get(0))));
    }
}
