package dsqlsim.study;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.SweepResult.PathEffect;
import dsqlsim.report.SweepResult.StudyDesign;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DrawnPointsTest {
    private static Map<String, List<String>> paths(List<String> range, String... names) {
        Map<String, List<String>> paths = new LinkedHashMap<>();
        for (String name : names) {
            paths.put(name, range);
        }
        return paths;
    }

    /** Ishigami's function, whose shares are known: y moves nothing together with others, z nothing alone. */
    @Test
    void effectsAreThoseThatAreKnown() {
        Map<String, List<String>> paths = paths(List.of("-3.1416", "3.1416"), "x", "y", "z");
        StudyDesign design = new StudyDesign(StudyDesign.SOBOL, 2048);
        DrawnPoints points = new DrawnPoints(paths, design, 1);
        double[] values = IntStream.range(0, (int) DrawnPoints.count(design, 3))
                .mapToObj(points::at)
                .mapToDouble(DrawnPointsTest::ishigami)
                .toArray();
        assertThat(values).hasSize(2048 * 5);
        Map<String, PathEffect> effects = SobolIndices.of("f", List.copyOf(paths.keySet()), values).stream()
                .collect(Collectors.toMap(PathEffect::path, each -> each));
        double[][] known = {{0.3139, 0.5576}, {0.4424, 0.4424}, {0, 0.2437}};
        for (int i = 0; i < known.length; i++) {
            PathEffect effect = effects.get(List.of("x", "y", "z").get(i));
            assertThat(known[i][0])
                    .as("%s alone", effect)
                    .isBetween(
                            effect.aloneInterval().low(), effect.aloneInterval().high());
            assertThat(known[i][1])
                    .as("%s with others", effect)
                    .isBetween(
                            effect.totalInterval().low(), effect.totalInterval().high());
            assertThat(effect.total()).isBetween(known[i][1] - 0.05, known[i][1] + 0.05);
        }
    }

    private static double ishigami(Map<String, String> at) {
        double x = Double.parseDouble(at.get("x"));
        double y = Double.parseDouble(at.get("y"));
        double z = Double.parseDouble(at.get("z"));
        return Math.sin(x) + 7 * Math.sin(y) * Math.sin(y) + 0.1 * z * z * z * z * Math.sin(x);
    }

    @Test
    void whatDoesNotMoveHasNoEffects() {
        assertThat(SobolIndices.of("f", List.of("x"), new double[] {5, 5, 5, 5, 5, 5}))
                .isEmpty();
        assertThat(SobolIndices.of("f", List.of("x"), new double[] {1, 2, Double.NaN, 5, 6, 7}))
                .as("of one whole sample nothing can be told")
                .isEmpty();
    }

    @Test
    void aLatinHypercubeHasOnePointInEachPartOfEachPath() {
        DrawnPoints points = new DrawnPoints(
                paths(List.of("0.0", "20.0"), "x", "y"), new StudyDesign(StudyDesign.LATIN_HYPERCUBE, 20), 3);
        for (String path : List.of("x", "y")) {
            List<Integer> parts = IntStream.range(0, 20)
                    .mapToObj(point -> (int) Double.parseDouble(points.at(point).get(path)))
                    .toList();
            assertThat(parts).doesNotHaveDuplicates().hasSize(20).isNotEqualTo(List.copyOf(new TreeSet<>(parts)));
        }
    }

    @Test
    void valuesKeepTheirUnitAndWholeNumbersStayWhole() {
        assertThat(new ValueRange(List.of("1500ms", "6s")).at(0.5)).isEqualTo("3.75s");
        assertThat(new ValueRange(List.of("20/s", "200/s")).at(0.12345)).isEqualTo("42.22/s");
        assertThat(new ValueRange(List.of("x2", "x4")).at(0.25)).isEqualTo("x2.5");
        assertThat(new ValueRange(List.of("3%", "1%")).at(0.75)).isEqualTo("1.5%");
        assertThat(new ValueRange(List.of("near", "far", "both")).at(0.99)).isEqualTo("both");
        ValueRange shards = new ValueRange(List.of("1", "3"));
        assertThat(IntStream.range(0, 6).mapToObj(i -> shards.at(i / 6.0)))
                .containsExactly("1", "1", "2", "2", "3", "3");
    }

    @Test
    void severalThreadsMayAskForValues() {
        ValueRange range = new ValueRange(List.of("1s", "9s"));
        assertThat(IntStream.range(0, 200_000)
                        .parallel()
                        .mapToObj(i -> range.at(0.5))
                        .toList())
                .containsOnly("5s");
    }
}
