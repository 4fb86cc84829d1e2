package dsqlsim.lab;

import java.util.function.DoubleConsumer;

/** Receives the finished share of a request, from 0 to 1, and its partial results. Several threads can call it. */
@FunctionalInterface
public interface RunListener extends DoubleConsumer {
    /** Receives a partial result as JSON. */
    default void event(String json) {}
}
