package io.embeddedcluster.internal.explore.run.stub;

import java.io.Serializable;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The HTTP calls of an application in some runs.
 *
 * @param hasCalls whether a call has passed through a link, which only a worker has
 * @param repeatedMoments at which the application has repeated a successful idempotent write
 * @param remarks sentences that name the traffic without a link
 */
public record StubUse(boolean hasCalls, Set<String> repeatedMoments, Set<String> remarks) implements Serializable {

    /** The use of runs without HTTP calls. */
    public static final StubUse NONE = new StubUse(false, Set.of(), Set.of());

    /** {@return the use of both groups of runs} */
    public StubUse plus(StubUse more) {
        return new StubUse(
                hasCalls || more.hasCalls, union(repeatedMoments, more.repeatedMoments), union(remarks, more.remarks));
    }

    private static Set<String> union(Set<String> some, Set<String> others) {
        return Stream.concat(some.stream(), others.stream()).collect(Collectors.toUnmodifiableSet());
    }
}
