package dsqlsim.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.report.ResultJson.UnreadableResultException;
import dsqlsim.report.Timeline.Series;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ResultJsonTest {
    @Test
    void aDamagedLineIsAnIoError() {
        assertThatIOException().isThrownBy(() -> ResultJson.readLine("{\"status\":", StudySummary.class));
    }

    @Test
    void aFormatOfAnotherTypeIsRefused() {
        assertThatThrownBy(() -> ResultJson.readRisk("{\"dsqlsim-risk\": []}"))
                .hasMessage("not a risk result of format 1");
    }

    @Test
    @Tag("slow")
    void readsBackWhatItWrote() throws UnreadableResultException {
        String text = ResultJson.write(Sample.regionIsolation());
        RunResult read = ResultJson.read(text);
        assertThat(read).isEqualTo(Sample.regionIsolation());
        assertThat(ResultJson.write(read)).isEqualTo(text).endsWith("}\n").doesNotContain("\r");
    }

    @Test
    void keysComeInTheOrderOfTheContract() {
        String text = ResultJson.write(Sample.regionIsolation());
        assertThat(text)
                .startsWith("{\n  \"dsqlsim-result\": 1,\n  \"scenario\": {\n    \"name\": \"region-isolation\",");
        List<String> keys = List.of(
                "scenario",
                "run",
                "verdict",
                "workloads",
                "regions",
                "phases",
                "faults",
                "events",
                "safety",
                "expectations",
                "timeline",
                "assumptions",
                "replications",
                "warnings");
        assertThat(keys.stream()
                        .map(key -> text.indexOf("\n  \"" + key + "\": "))
                        .toList())
                .doesNotContain(-1)
                .isSorted();
    }

    @Test
    void numbersAreShortestAndZeroHasNoSign() {
        assertThat(values(-0.0, 0.1 + 0.2, 2.0e-3, 1e-7, 2e23, null))
                .contains("\"values\": [0.0,0.30000000000000004,0.002,1.0E-7,2.0E23,null]");
    }

    @Test
    void refusesWhatIsNoNumber() {
        assertThatThrownBy(() -> values(Double.NaN)).hasMessageContaining("NaN is not a valid number in a result");
        assertThatThrownBy(() -> values(Double.POSITIVE_INFINITY))
                .hasMessageContaining("Infinity is not a valid number");
    }

    @Test
    void refusesOtherFilesWithAReason() {
        assertThatThrownBy(() -> ResultJson.read("{}")).hasMessage("not a result file: it has no 'dsqlsim-result: 1'");
        assertThatThrownBy(() -> ResultJson.read("{\"dsqlsim-result\": 2}"))
                .hasMessage("result format 2 is not supported; this version reads format 1");
        assertThatThrownBy(() -> ResultJson.read("nonsense")).hasMessage("not a result file: invalid JSON in line 1");
        assertThatThrownBy(() -> ResultJson.read("{\"dsqlsim-result\": 1,\n\"run\": {"))
                .hasMessage("not a result file: the file is truncated in line 2");
        assertThatThrownBy(() -> ResultJson.read("{\"dsqlsim-result\": 1, \"workloads\": [{\"name\": []}]}"))
                .hasMessage("not a result file: 'workloads[0].name' is missing or has an invalid value");
    }

    @Test
    void refusesAValueOfAnotherTypeWithItsPath() {
        String text = ResultJson.write(Sample.regionIsolation());
        for (String seed : List.of("1.5", "\"1\"", "\"\"", "true", "null", "[1]")) {
            assertThatThrownBy(() -> ResultJson.read(text.replaceFirst("\"seed\": \\d+", "\"seed\": " + seed)))
                    .as(seed)
                    .hasMessageEndingWith(".seed' is missing or has an invalid value");
        }
        for (String name : List.of("1", "1.5", "true")) {
            assertThatThrownBy(() -> ResultJson.read(text.replaceFirst("\"region-isolation\"", name)))
                    .as(name)
                    .hasMessageContaining("'scenario.name'");
        }
    }

    @Test
    void keysOfLaterVersionsAreIgnored() throws UnreadableResultException {
        String text = ResultJson.write(Sample.regionIsolation());
        String later = text.replaceFirst("\\{", "{ \"colour\": \"blue\",");
        assertThat(ResultJson.read(later)).isEqualTo(Sample.regionIsolation());
    }

    private static String values(Double... values) {
        Series series = new Series("x", null, "1/s", java.util.Arrays.asList(values));
        RunResult sample = Sample.regionIsolation();
        return ResultJson.write(Sample.withTimeline(sample, new Timeline(0.1, 0, List.of(series))));
    }
}
