package dsqlsim.assess.remedy;

import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.remedy.SystemChange.ChangeEffort;
import dsqlsim.refit.NearbyRegions;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.List;

/** Replaces DSQL's witness by the nearest region as a third full peer. */
public final class ThirdPeer implements Remedy {
    @Override
    public List<SystemChange> propose(Symptom symptom) {
        if (!NearerWitness.suffersFromDistance(symptom)) {
            return List.of();
        }
        SystemFile system = symptom.system();
        return NearbyRegions.near(system.regions(), system.settings()).stream()
                .limit(1)
                .map(third -> new SystemChange(
                        "Replace the witness by a third peer in " + third + " (topology.regions)",
                        ChangeEffort.TOPOLOGY,
                        null,
                        changed -> changed.edited(file -> add(file, changed, third))
                                .flatMap(peered -> peered.edited(copy -> FailoverEndpoint.addTo(copy, peered)))))
                .toList();
    }

    private static void add(YamlMap file, SystemFile system, String third) {
        List<String> regions = new ArrayList<>(system.regions());
        regions.add(third);
        SystemFile.section(file, "topology").put("regions", regions).remove("witness");
        NearerWitness.rename(file, system, third);
    }
}
