package dsqlsim.validate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dsqlsim.render.study.ValidationReport.ValidationRow;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class FormerLabelsTest {
    @Test
    void aDamagedFileIsRefusedWithItsPosition() {
        assertThatIOException()
                .isThrownBy(() -> new ValidationRecord(List.of()).addJson("[\n{\"seed\": []}]"))
                .withMessageStartingWith("line 2, column 10: ");
    }

    @Test
    void aRowThatAnEarlierReleaseWroteIsMergedUnderItsCurrentLabels() throws IOException {
        ValidationRecord record = new ValidationRecord(Case.all());
        record.addJson("""
                [{"id":"A8a","title":"50 clients who think, one server","what":"response","source":"birth-death process",
                  "kind":"theory","expected":"0.5023 s","measured":"0.5044 s","value":0.5044,"tolerance":"±0.005023 s",
                  "verdict":"ok","seed":101,"size":"full","cpu":1.0}]
                """);
        assertThat(record.rows())
                .singleElement()
                .returns("50 clients with think time, one server", ValidationRow::title)
                .returns("response time", ValidationRow::what)
                .returns(0.5044, ValidationRow::value);
    }
}
