package dsqlsim.spring;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Starts a Spring Boot application in each run of a {@link dsqlsim.apptest.DsqlTest}, with its own pool pointed at the simulated cluster.
 * Each {@link SpringService} parameter of the test method is one instance of the application. An annotation on a method replaces the
 * one on its class. The test class may use {@code @ActiveProfiles}, {@code @TestPropertySource} and {@code @MockitoBean}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@Inherited
@ExtendWith(SpringBootExtension.class)
public @interface DsqlSpringBoot {
    /** The application class, and any further configuration classes. */
    Class<?>[] value();

    /** Properties of the form {@code key=value}. They override the application's own. */
    String[] properties() default {};
}
