package dsqlsim.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a Jupiter method as a property, which {@code .ci/search} runs with new seeds. The method takes its cases from {@link Campaign}.
 *
 * <p>One JVM runs the method many times, so no static field may depend on the seed. The method's tags decide which other check runs it
 * with the seed 0.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Searched {
    SearchArea value();
}
