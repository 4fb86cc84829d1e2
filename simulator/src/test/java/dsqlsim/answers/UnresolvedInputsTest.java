package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.answers.UnresolvedInput.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Limitations are strict expected failures. Each {@link UnresolvedInput} must keep its symptom, and be listed in the manual. */
class UnresolvedInputsTest {
    /** A stored system with two draws. */
    private static final String STORED = "limitations/change-near-the-tolerance";

    static List<UnresolvedInput> inputs() throws IOException {
        return UnresolvedInput.all();
    }

    @ParameterizedTest
    @MethodSource("inputs")
    @Tag("long")
    void keepsItsSymptom(UnresolvedInput input) throws Exception {
        for (Check check : input.checks()) {
            assertThat(input.outcome(check))
                    .as("%s with '%s'. If the fault is fixed, make the input a regression test", input, check.command())
                    .contains(check.symptoms());
        }
    }

    @Test
    void theReferenceStatesEachLimitation() throws IOException {
        StringBuilder limitations = new StringBuilder();
        for (String name : List.of("results.md", "verdicts.md")) {
            String page = Files.readString(Path.of("../docs", name));
            limitations.append(page.substring(page.indexOf("## Limitations")));
        }

        assertThat(limitations.toString())
                .contains(UnresolvedInput.all().stream()
                        .map(UnresolvedInput::kind)
                        .toList());
    }

    @Test
    void aCampaignExcusesOnlyTheSameInputWithTheSameSymptom() throws Exception {
        StoredSystem stored = StoredSystem.read(STORED);
        Check check =
                UnresolvedInput.matching(stored.text()).orElseThrow().checks().get(0);
        String symptom = String.join(" ", check.symptoms());
        StoredSystem edited = StoredSystem.parse(stored.text().replace("duration: 120s", "duration: 121s"));

        assertThat(failing(symptom, 2).checkAll(List.of(stored.system()))).containsExactly("change-near-the-tolerance");
        assertThatThrownBy(() -> failing("another failure", 2).checkAll(List.of(stored.system())))
                .hasMessageContaining("another failure");
        assertThatThrownBy(() -> failing(symptom, 1).checkAll(List.of(stored.system())))
                .hasMessageContaining(symptom);
        assertThatThrownBy(() -> failing(symptom, 2).checkAll(List.of(stored.system(), edited.system())))
                .hasMessageStartingWith("1 of 2 systems");
    }

    /** Returns a property that makes some draws, and then fails. */
    private static AnswerProperty failing(String message, int draws) {
        return system -> {
            for (int i = 0; i < draws; i++) {
                system.choices.any("");
            }
            throw new AssertionError(message);
        };
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# check: run\n# symptom: FAIL",
                "# kind: A",
                "# kind: A\n# check: run",
                "# kind: A\n# check: run\n# symptom:",
                "# kind: A\n# symptom: FAIL\n# check: run"
            })
    void anInputNeedsAKindAndACheckWithASymptom(String comments) {
        assertThatThrownBy(() -> UnresolvedInput.parse("input", comments)).hasMessageStartingWith("input: ");
    }
}
