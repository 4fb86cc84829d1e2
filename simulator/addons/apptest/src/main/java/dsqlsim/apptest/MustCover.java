package dsqlsim.apptest;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Fails a {@link DsqlTest} or a jqwik property unless each situation occurs in at least one of its runs. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface MustCover {
    Situation[] value();
}
