package dsqlsim.assess.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.ComparableDesigns;
import dsqlsim.assess.PlantedFlaw;
import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.assess.matrix.CellMeasurement;
import dsqlsim.assess.matrix.CellMeasurement.ObjectivePart;
import dsqlsim.assess.matrix.CellMeasurement.RunEvidence;
import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.TargetTrial;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.Verdict;
import dsqlsim.scenario.parse.Library;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every remedy changes only settings that the real system has. The symptoms are made up, so nothing is simulated. */
class RealSettingTest {
    /** Changes of a sound system, for the remedies that no planted flaw needs. */
    private static final String VARIANTS = """
            dsql single aurora global server lww | .* | - | workload.web.client=hikaricp; engine.capacity=2; \
            workload.web.retry={attempts: 5, base: 2s, cap: 20s}; workload.web.connections={pool: 50}
            dsql global | region | - | workload.web.application.switch=accelerator; route53.failure-threshold=9; routing.dns-ttl=9m
            dsql | endpoint | - | workload.web.application.switch=operator; workload.web.application.probe=shallow
            dsql | region | - | workload.web.routing.by=dns; workload.web.application=external
            aurora | zone | - | aurora.acu-range=0.5..16; workload.web.client=dsql-ruby-pg
            aurora | .* | - | rds.multi-az-instance=on; aurora-global.endpoint=regional
            server | zone | - | self-managed.failover=manual; self-managed.failover-after=5m; self-managed.log-every=never
            server | zone | - | self-managed.standby=none; self-managed.failover=manual; backup.every=never
            single | cut | - | faults=[{id: cut, at: 20s, disruption: zone, partition: {between: [[us-east-1a], [us-east-1b]]}}]; duration=60s
            global | region | - | 1 of 1 -> 1 of 1, dimensions: [other]
            """;

    @Test
    @Tag("long")
    void everyChangeOfTheCatalogueHasOneRealSetting() {
        Set<Remedy> unused = new LinkedHashSet<>(Remedies.ALL);
        unused.addAll(UsualSetting.ALL);
        List<PlantedFlaw> flaws = new ArrayList<>(PlantedFlaw.parse(VARIANTS));
        Set<String> titles = new TreeSet<>();
        PlantedFlaw.all().stream().filter(each -> titles.add(each.title())).forEach(flaws::add);
        for (PlantedFlaw flaw : flaws) {
            unused.removeAll(checkChanges(flaw, flaw.row()));
        }
        assertThat(unused).isEmpty();
    }

    @Test
    @Tag("long")
    @Searched(SearchArea.OTHER)
    void soHasEveryChangeForAnyRowOfAFlawedSystem() {
        List<PlantedFlaw> flaws = new ArrayList<>(PlantedFlaw.all());
        flaws.addAll(PlantedFlaw.parse(VARIANTS));

        assertThat(checkChanges(flaws.get(Campaign.firstSeed() % flaws.size()), ".*"))
                .isNotEmpty();
    }

    /** Checks the changes that are proposed for the matching rows, and returns their remedies. */
    private static Set<Remedy> checkChanges(PlantedFlaw flaw, String rows) {
        String sound = flaw.soundSystem(new SplittableRandom(1L + Campaign.firstSeed()));
        SystemFile system = SystemFile.of(AssessmentRequest.of(PlantedFlaw.plant(sound, List.of(flaw))));
        Campaign.input("scenario.yaml", system.text());
        Set<Remedy> used = new LinkedHashSet<>();
        Set<String> unreal = new TreeSet<>();
        Map<String, SystemChange> changes = new TreeMap<>();
        for (Symptom symptom : symptoms(system, rows)) {
            for (Remedy remedy : Remedies.of(symptom)) {
                for (SystemChange change : remedy.propose(symptom)) {
                    change.parts().forEach(part -> changes.put(part.text(), part));
                    used.add(remedy);
                }
            }
        }
        changes.forEach((text, change) -> SystemChange.changed(system, List.of(change))
                .ifPresent(after -> {
                    if (!isReal(system, after) || !setsOneThing(system, after)) {
                        unreal.add(system.architecture().name() + ": " + text
                                + FileEdits.values(system, after).keySet());
                    }
                    List<AssessmentRequest> review =
                            List.of(AssessmentRequest.of(system.scenario()), AssessmentRequest.of(after.scenario()));
                    assertThat(ComparableDesigns.differences(review, true))
                            .as("a review of a file and its remedy: %s", text)
                            .isEmpty();
                }));
        assertThat(unreal).isEmpty();
        return used;
    }

    @Test
    void anAcceleratorHasNoIntervalOfRoute53() {
        SystemFile shop = Assessments.system(Library.bundled("shop"));
        SystemFile byName = Assessments.system(shop.text().replace("switch: accelerator", "switch: dns"));
        Consumer<YamlMap> edit = file -> file.map("settings").put("route53.interval", "10s");

        assertThat(isReal(shop, shop.edited(edit).orElseThrow())).isFalse();
        assertThat(isReal(byName, byName.edited(edit).orElseThrow())).isTrue();
    }

    /** A copy needs a backup rule. {@code CauseExperiment} lets it name its cause only if the run lost the only region. */
    private static boolean setsOneThing(SystemFile before, SystemFile after) {
        return RealSetting.names(before, after).size() == 1
                || FileEdits.values(before, after).containsKey("backup.copy-to");
    }

    /** A further region and the time of a planned upgrade only accompany a setting. */
    private static boolean isReal(SystemFile before, SystemFile after) {
        List<String> keys = FileEdits.values(before, after).keySet().stream()
                .filter(key -> !key.matches("topology.regions|faults.(id|at)"))
                .toList();
        return !keys.isEmpty()
                && keys.stream()
                        .allMatch(key ->
                                RealSetting.of(List.of(key), before, after).isPresent());
    }

    /** Returns for each matching row a loss, and an outage that has every phase and every kind of error. */
    private static List<Symptom> symptoms(SystemFile system, String rows) {
        Map<String, Double> parts = new LinkedHashMap<>();
        Stream.of(RecoveryPhase.values()).forEach(each -> parts.put(each.id(), 20.0));
        FailureEffect effect = new FailureEffect(9e3, 9e3, "some fail", 9e3, 9e3, parts, null, null, null);
        List<String> tables =
                List.of(system.scenario().workloads().get(0).keys().table());
        RunEvidence evidence = new RunEvidence(
                null,
                null,
                "",
                1,
                List.of(),
                List.of("read-only"),
                tables,
                false,
                true,
                true,
                false,
                true,
                true,
                0.1,
                3,
                null,
                null,
                null,
                null);
        CellMeasurement measured =
                new CellMeasurement(Verdict.MISSED, Verdict.MISSED, Verdict.MISSED, effect, evidence, 9e3, null, null);
        return system.failures().stream()
                .filter(row -> row.name().matches(rows))
                .map(row -> new TargetTrial(system, row, row.targets().get(0), List.of(), null, measured, null))
                .flatMap(trial ->
                        Stream.of(ObjectivePart.RTO, ObjectivePart.RPO).map(part -> new Symptom(trial, part, false)))
                .toList();
    }
}
