package dsqlsim.apptest;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A JUnit Jupiter test that takes a {@link SimulatedApp} and is run without faults, then with each single fault, then with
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
     * up to 60 in which requests meet timers, and 100 others. A large Spring application gets 20 others.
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

    /**
     * The real time in seconds after which the search starts no further run. A pass then says what it covered. The system property
     * {@code dsqlsim.seconds} overrides it. Default: no limit.
     */
    int seconds() default 0;

    /** A plan as a failure prints it. The test then runs only this plan. The system property {@code dsqlsim.replay} overrides it. */
    String replay() default "";

    /** If true, some runs start actors up to an hour late, so that they overlap with the application's timers. */
    boolean lateStarts() default true;
}
