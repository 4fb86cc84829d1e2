package dsqlsim.apptest;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A JUnit 5 test that takes a {@link SimulatedApp} and is run without faults, then with each single fault, then with
 * combinations. A failure is shrunk to a simpler plan.
 * {@code @BeforeEach} runs once for all plans, so create the application inside the test method.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Test
@Tag("dsqlsim")
@ExtendWith(DsqlExtension.class)
public @interface DsqlTest {
    /**
     * The number of runs. The system property {@code dsqlsim.runs} overrides it. Default: one run for each single fault, up to 2,000,
     * and 100 other runs.
     */
    int runs() default FaultSearch.AUTOMATIC;

    /** The faults to inject. Default: all but {@link FaultType#SCHEMA_CONFLICT}. With an empty list, only the timing varies. */
    FaultType[] faults() default {
        FaultType.CONFLICT,
        FaultType.LOSE_REQUEST,
        FaultType.LOSE_REPLY,
        FaultType.UNAVAILABLE,
        FaultType.DELAY_COMMIT,
        FaultType.DROP_CONNECTION,
        FaultType.ZONE_LOSS,
        FaultType.REGION_LOSS,
        FaultType.CRASH,
        FaultType.CRASH_AT_COMMIT,
        FaultType.PAUSE
    };

    /** The most faults in one run. */
    int maxFaults() default AnyFaultPlan.FAULTS_MAX;
}
