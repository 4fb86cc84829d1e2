package org.teavm.classlib.java.util.stream.impl;

import java.util.HashSet;

/**
 * Implements {@link java.util.stream.Stream#distinct()} with one set for the whole stream. TeaVM's own class starts a
 * new set whenever its source pauses, so it keeps duplicates after {@code flatMap} or {@code concat}.
 */
final class TDistinctStreamImpl<T> extends TFilteringStreamImpl<T> {
    TDistinctStreamImpl(TSimpleStreamImpl<T> source) {
        super(source, new HashSet<T>()::add); // Looked up, never iterated.
    }
}
