package dsqlsim.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.evidence.FidelityLadder.LadderPurpose;
import dsqlsim.evidence.FidelityLadder.LadderRun;
import dsqlsim.evidence.FidelityLadder.LadderStep;
import dsqlsim.evidence.ShareTest.CauseKind;
import dsqlsim.evidence.ShareTest.RunSample;
import dsqlsim.evidence.ShareTest.ShareVerdict;
import dsqlsim.parallel.Tasks;
import dsqlsim.report.Verdict;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FidelityLadderTest {
    private static ScaleModel model;

    @BeforeAll
    static void buildModel() throws InvalidScenario {
        model = model("aurora-multi-az", 2_000);
    }

    private static ScaleModel model(String architecture, int rate) throws InvalidScenario {
        return ScaleModel.of(ScenarioReader.read("large.yaml", """
                dsqlsim: 1
                duration: 1m
                topology: {architecture: %s, regions: [us-east-1]}
                workload: [{name: api, arrivals: %d/s, connections: {pool: 400}, transactions: {reads: 1}}]
                """.formatted(architecture, rate), List.of()));
    }

    /**
     * Each form lists its runs by seed, and the last entry stands for all further seeds. An entry is the part of the limit that the run
     * used, with c for conflicts, q for a queue, s for stray failures, and v for verified types. The steps have their form, their reason,
     * their number of runs, and a star if they watch the transaction types.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            VERDICT    | -       | .1v  | .1  | MET    | S SEEDS* 1, S SEEDS 19
            VERDICT    | -       | .6   | .6  | MET    | S SEEDS* 20, F CLOSE 1
            VERDICT    | -       | 3    | 3   | MISSED | S SEEDS* 2
            VERDICT    | -       | 1.2  | 1.2 | MISSED | S SEEDS* 2, F CLOSE 1
            VERDICT    | -       | 1.2  | .9  | MET    | S SEEDS* 2, F CLOSE 1, F SEEDS* 36
            CANDIDATE  | -       | 1.2  | .9  | MISSED | S SEEDS* 2
            VERDICT    | -       | 3q   | 0   | MET    | S SEEDS* 2, F QUEUE 1, F SEEDS* 20
            VERDICT    | -       | 3q   | 3q  | MISSED | S SEEDS* 2, F QUEUE 1
            VERDICT    | -       | 0s 0 | 0   | MET    | S SEEDS* 20, F STRAY_FAILURES* 1
            VERDICT    | -       | 0s 0 | 0s  | MET    | S SEEDS* 20, F STRAY_FAILURES* 1, F SEEDS* 20
            VERDICT    | -       | 1.2c | 3c  | MISSED | S SEEDS* 2
            VERDICT    | -       | 3c 0v | 0  | MET    | S SEEDS* 56
            MARGIN     | -       | 0 2 0 | .1 | MISSED | S SEEDS* 2
            MARGIN     | -       | .6   | 2   | MISSED | S SEEDS* 20, F CLOSE 1
            FIRST_LOOK | .9      | 3    | 3   | MET    | L SEEDS* 1
            SCREENING  | .1 3    | 3    | 3   | MET    | L SEEDS* 1
            SCREENING  | .9v     | 3    | 3   | MET    | L SEEDS* 1, L CLOSE 3
            SCREENING  | .9 .1 2 | 3    | 3   | MISSED | L SEEDS* 1, L CLOSE 2
            FIRST_LOOK | 3q      | .1   | .1  | MET    | L SEEDS* 1, S QUEUE* 1
            """)
    void choosesTheRuns(
            LadderPurpose purpose, String light, String scaled, String full, Verdict verdict, String steps) {
        Function<RunRequest, RunSample> execute = request -> {
            String[] seeds = List.of(light, scaled, full)
                    .get(request.fidelity().ordinal())
                    .split(" ", -1);
            return sample(seeds[Math.min(request.number(), seeds.length - 1)]);
        };
        List<String> names = runs(ladder(purpose), execute).stream()
                .map(each -> each.request().fidelity().name().charAt(0) + " "
                        + each.step().reason() + (each.request().proof() == RunRequest.RunProof.ALL_TYPES ? "*" : ""))
                .toList();
        List<String> groups = new ArrayList<>();
        int from = 0;
        for (int to = 1; to <= names.size(); to++) {
            if (to == names.size() || !names.get(to).equals(names.get(from))) {
                groups.add(names.get(from) + " " + (to - from));
                from = to;
            }
        }

        assertThat(String.join(", ", groups)).isEqualTo(steps);
        assertThat(ladder(purpose)
                        .run(Tasks.IN_TURN, execute, each -> each, each -> each)
                        .verdict())
                .isEqualTo(verdict);
    }

    /** Seed 0 is reused. The entries of the two forms stand for all other runs. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            FULL   | .89 | 1.2 | 1.2 | MISSED
            FULL   | .89 | .4  | 1.2 | MISSED
            FULL   | .45 | 1.2 | 1.2 | MISSED
            SCALED | 0   | 3q  | 3q  | MISSED
            SCALED | .6  | .4  | 1.2 | MISSED
            FULL   | .9  | .85 | 1.2 | MISSED
            FULL   | .45 | .4  | .4  | MET
            FULL   | .89 | .8  | .8  | MET
            """)
    void aReusedRunDoesNotConfirmItself(
            RunFidelity reusedForm, String reused, String scaled, String full, Verdict verdict) {
        ShareVerdict<RunSample> tested = ladder(LadderPurpose.VERDICT)
                .run(
                        Tasks.IN_TURN,
                        each -> sample(
                                each.number() == 0 && each.fidelity() == reusedForm
                                        ? reused
                                        : each.isFullSize() ? full : scaled),
                        each -> each,
                        reusing(1, reusedForm));

        assertThat(tested.verdict()).isEqualTo(verdict);
        if (verdict == Verdict.MET) {
            assertThat(tested.runs()).startsWith(sample(reused));
        }
    }

    private static UnaryOperator<RunRequest> reusing(int seeds, RunFidelity form) {
        return each -> each.number() < seeds && each.in(form).covers(each) ? each.in(form) : each;
    }

    @Test
    void aPassWithoutItsEvidenceIsRefused() {
        FidelityLadder ladder = ladder(LadderPurpose.VERDICT);
        List<LadderRun> runs = runs(ladder, each -> sample(each.number() == 3 ? "0s" : "0"));

        ladder.assertEvidence(runs);
        assertThatThrownBy(() -> ladder.assertEvidence(runs.subList(0, 19))).hasMessageContaining("too few runs");
        assertThatThrownBy(() -> ladder.assertEvidence(runs.subList(0, 20))).hasMessageContaining("stray failures");
        assertThatThrownBy(() -> new FidelityLadder(
                                LadderPurpose.VERDICT, ladder.first().unwatched(), 0.95, 1)
                        .run(Tasks.IN_TURN, each -> sample("0"), each -> each, each -> each))
                .hasMessageContaining("no watch");
    }

    @Test
    @Tag("slow")
    void anyRunsEndInAVerdictWithItsEvidence() throws InvalidScenario {
        List<RunSample> odd = new ArrayList<>(List.of(
                RunSample.UNJUDGED,
                new RunSample(Verdict.UNKNOWN, 0, CauseKind.OTHER, false, false, "unclear"),
                new RunSample(Verdict.UNKNOWN, 0, CauseKind.QUEUE, true, false, "too long"),
                sample("3").asDecisive()));
        List.of(".3", ".55", ".95", ".9c", ".1s", ".6s", ".1v", "1.05", "1.2", "3", "3c", "3q", "1.2c")
                .forEach(each -> odd.add(sample(each)));
        List<ScaleModel> models =
                List.of(model, ScaleModel.NONE, model("aurora-multi-az", 100), model("dsql-single-region", 5));
        Random random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            double[] chance = {0.2 * random.nextDouble(), random.nextDouble(), random.nextDouble()};
            Collections.shuffle(odd, random);
            Map<RunRequest, RunSample> made = new LinkedHashMap<>();
            Function<RunRequest, RunSample> execute = request -> made.computeIfAbsent(
                    request,
                    each -> random.nextDouble() < chance[each.fidelity().ordinal()]
                            ? odd.get(random.nextInt(3))
                            : sample(".2"));
            FidelityLadder ladder = new FidelityLadder(
                    LadderPurpose.values()[i % LadderPurpose.values().length],
                    RunRequest.verdict(models.get(random.nextInt(models.size())))
                            .in(RunFidelity.values()[random.nextInt(2)]),
                    List.of(0.75, 0.9, 0.95).get(random.nextInt(3)),
                    random.nextBoolean() ? 1 : 1 + random.nextInt(30));

            int reused = ladder.purpose() == LadderPurpose.VERDICT && random.nextBoolean() ? ladder.minRuns() : 0;
            RunFidelity reusedForm = random.nextBoolean() ? RunFidelity.SCALED : RunFidelity.FULL;

            ShareVerdict<RunSample> tested =
                    ladder.run(Tasks.IN_TURN, execute, each -> each, reusing(reused, reusedForm));

            assertThat(tested.verdict() != null || made.containsValue(RunSample.UNJUDGED))
                    .isTrue();
            if (tested.verdict() == Verdict.MET && ladder.purpose() == LadderPurpose.VERDICT) {
                assertThat(tested.runs()).noneMatch(RunSample::decisive);
                assertThat(made.keySet()).noneMatch(RunRequest::hasSpareCapacity);
            }
            assertThat(tested.runs())
                    .filteredOn(RunSample::passes)
                    .hasSize(tested.share().met());
        }
    }

    private static List<LadderRun> runs(FidelityLadder ladder, Function<RunRequest, RunSample> execute) {
        List<LadderRun> runs = new ArrayList<>();
        for (LadderStep step = ladder.next(runs); !step.requests().isEmpty(); step = ladder.next(runs)) {
            for (RunRequest each : step.requests()) {
                runs.add(new LadderRun(step, each, execute.apply(each)));
            }
        }
        return runs;
    }

    private static FidelityLadder ladder(LadderPurpose purpose) {
        return new FidelityLadder(purpose, RunRequest.verdict(model), 0.95, 1);
    }

    private static RunSample sample(String text) {
        double used = Double.parseDouble(text.replaceAll("[a-z]", ""));
        CauseKind cause =
                text.contains("c") ? CauseKind.CONFLICTS : text.contains("q") ? CauseKind.QUEUE : CauseKind.OTHER;
        return new RunSample(
                used > 1 ? Verdict.MISSED : Verdict.MET,
                used,
                cause,
                false,
                text.contains("v"),
                null,
                text.contains("s"));
    }
}
