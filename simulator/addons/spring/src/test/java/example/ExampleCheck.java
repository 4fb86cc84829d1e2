package example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the reports of the example project. Maven runs this after it has built the example with each version of Spring Boot. */
@ParameterizedClass(name = "Spring Boot {0}")
@ValueSource(ints = {3, 4})
class ExampleCheck {
    private final int bootMajor;

    ExampleCheck(int bootMajor) {
        this.bootMajor = bootMajor;
    }

    private String file(String name) throws IOException {
        return Files.readString(Path.of("target/example-boot-" + bootMajor, "target/surefire-reports", name));
    }

    private String report(String name) throws IOException {
        return file("com.example." + name + ".txt");
    }

    @Test
    void theClassPathHasTheIntendedSpringBoot() throws IOException {
        assertThat(file("TEST-com.example.orders.OutboxTest.xml")).contains("spring-boot-" + bootMajor + ".");
    }

    @Test
    void eachBugIsFound() throws IOException {
        assertThat(report("shop.Bugs"))
                .contains("Tests run: 3, Failures: 3, Errors: 0")
                .contains("The SQLSTATE is 40001", "'paid twice' is violated", "'not overdrawn' is violated")
                .contains("Replay: mvn test -Dtest='Bugs#");
    }

    @Test
    void theLostMessageIsFoundAndItsFixPasses() throws IOException {
        assertThat(report("orders.OutboxBugs"))
                .contains(
                        "Tests run: 1, Failures: 1, Errors: 0",
                        "delivered messages",
                        "service crashes",
                        ",crash-at-commit@")
                .doesNotContain("Warning");
        assertThat(report("orders.OutboxTest")).contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
    }

    @Test
    void eachRunGetsItsOwnMock() throws IOException {
        assertThat(report("pricing.MockedPricesTest")).contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
    }

    @Test
    void eachFixPasses() throws IOException {
        assertThat(report("shop.FixesTest")).contains("Tests run: 3, Failures: 0, Errors: 0, Skipped: 0");
        assertThat(report("shop.PaymentPropertyTest")).contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
    }
}
