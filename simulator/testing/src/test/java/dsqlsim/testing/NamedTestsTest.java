package dsqlsim.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NamedTestsTest {
    @ParameterizedTest
    @CsvSource({
        "'', 1, '4 passed, 1 failed, 0 skipped'",
        "#passes, 0, '1 passed, 0 failed'",
        "#passes*, 0, '4 passed, 0 failed'",
        "#passesWithAnArgument, 0, '2 passed, 0 failed'",
        "#fails, 1, 'planted failure'",
        "#absent, 3, '0 passed, 0 failed, 0 skipped'"
    })
    @Tag("slow")
    void theStatusSaysWhetherTheNamedTestsRanAndPassed(String method, int status, String output) {
        StringWriter printed = new StringWriter();
        assertThat(NamedTests.run(List.of(Sample.class.getName() + method), new PrintWriter(printed)))
                .isEqualTo(status);
        assertThat(printed.toString()).contains(output);
    }

    /** Surefire does not run static nested classes. */
    static class Sample {
        @Test
        void passes() {}

        @ParameterizedTest
        @ValueSource(ints = {1, 2})
        void passesWithAnArgument(int number) {
            assertThat(number).isPositive();
        }

        @Test
        void fails() {
            throw new AssertionError("planted failure");
        }

        @Nested
        class Inner {
            @Test
            void passesInside() {}
        }
    }
}
