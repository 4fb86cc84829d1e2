package dsqlsim.assess.remedy;

import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.remedy.SystemChange.ChangeEffort;
import dsqlsim.refit.NearbyRegions;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.yaml.YamlList;
import dsqlsim.yaml.YamlMap;
import dsqlsim.yaml.YamlNode;
import java.util.List;

/** Moves the witness closer. After a region loss, every commit waits for it. */
public final class NearerWitness implements Remedy {
    /** A move is worth a run if it shortens the longest round trip to this share. */
    private static final double NEARER = 0.8;

    /** Returns true if slower commits can explain the symptom. */
    static boolean suffersFromDistance(Symptom symptom) {
        return symptom.system().witness() != null
                && !symptom.losesData()
                && symptom.isRegional()
                && (symptom.part().isOfState()
                        || symptom.effect().degradation() != null
                        || symptom.spentOn(RecoveryPhase.CONTENTION, RecoveryPhase.SATURATION, RecoveryPhase.CATCH_UP));
    }

    @Override
    public List<SystemChange> propose(Symptom symptom) {
        if (!suffersFromDistance(symptom)) {
            return List.of();
        }
        SystemFile system = symptom.system();
        long now = NearbyRegions.roundTripNanos(system.witness(), system.regions(), system.settings());
        return NearbyRegions.near(system.regions(), system.settings()).stream()
                .limit(1)
                .filter(each -> NearbyRegions.roundTripNanos(each, system.regions(), system.settings()) <= NEARER * now)
                .map(each -> SystemChange.ofFile(
                                "Move the witness to " + each + " (topology.witness)",
                                ChangeEffort.TOPOLOGY,
                                (file, changed) -> move(file, changed, each))
                        .withCaveat("A new witness needs a new cluster, and stores the journal."))
                .toList();
    }

    private static void move(YamlMap file, SystemFile system, String to) {
        SystemFile.section(file, "topology").put("witness", to);
        rename(file, system, to);
    }

    /** Makes the faults of the file that name the former witness hit its successor. If clients stay there, so do the faults. */
    static void rename(YamlMap file, SystemFile system, String to) {
        String from = system.witness();
        if (system.scenario().topology().places().hostsClients(from)) {
            return;
        }
        for (String key : List.of("faults", "risk")) {
            if (file.has(key)) {
                file.put(key, renamed(file.get(key), from, to));
            }
        }
    }

    private static YamlNode renamed(YamlNode node, String from, String to) {
        if (node instanceof YamlMap map) {
            for (String key : map.keys()) {
                YamlNode value = renamed(map.get(key), from, to);
                if (value != map.get(key)) {
                    map.put(key, value);
                }
            }
        } else if (node instanceof YamlList list) {
            list.elements().replaceAll(each -> renamed(each, from, to));
        }
        return node.text() != null && node.text().equals(from) ? YamlNode.of(to) : node;
    }
}
