package dsqlsim.validate;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.validate.Case.CaseOutcome;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Every field measurement at small size. {@code ValidationTest} runs only a sample of each group by default. */
@Tag("slow")
class FieldMeasurementsTest {
    @TestFactory
    Stream<DynamicTest> theModelIsNearEachReport() {
        return Case.all().stream()
                .filter(each -> each.isNamed("field"))
                .map(each -> DynamicTest.dynamicTest(
                        each.title(),
                        () -> assertThat(new Campaign(false, 101, 1).run(each).found())
                                .allMatch(CaseOutcome.MeasuredNumber::holds)));
    }
}
