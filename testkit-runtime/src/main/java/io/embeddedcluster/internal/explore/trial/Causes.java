package io.embeddedcluster.internal.explore.trial;

import java.util.Objects;
import java.util.stream.Stream;

/** Walks the causes of an exception. */
public final class Causes {
    /** Causes can form a circle. */
    private static final int MOST_CAUSES = 20;

    private Causes() {}

    /** {@return the exception, and then its causes} */
    public static Stream<Throwable> of(Throwable exception) {
        return Stream.iterate(exception, Objects::nonNull, Throwable::getCause).limit(MOST_CAUSES);
    }
}
