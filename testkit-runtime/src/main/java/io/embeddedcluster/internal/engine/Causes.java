package io.embeddedcluster.internal.engine;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.check.CheckFailedError;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the causes of a failure. */
public final class Causes {
    /** Causes can form a circle. */
    private static final int MOST_CAUSES = 20;

    private Causes() {}

    /** {@return the exception, and then its causes} */
    public static Stream<Throwable> of(Throwable exception) {
        return Stream.iterate(exception, Objects::nonNull, Throwable::getCause).limit(MOST_CAUSES);
    }

    /** {@return the names of the anomalies, if a check has failed} */
    public static List<String> anomaliesOf(Throwable failure) {
        return failure instanceof CheckFailedError check
                ? check.result().anomalies().stream().map(Anomaly::name).toList()
                : List.of();
    }
}
