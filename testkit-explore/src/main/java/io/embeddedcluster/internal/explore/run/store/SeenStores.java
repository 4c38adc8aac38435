package io.embeddedcluster.internal.explore.run.store;

import java.io.Serializable;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The foreign stores of one run.
 *
 * @param isWatched whether the agent has seen each socket and file of the run; otherwise there can be further stores
 * @param hasOtherClock whether a worker that skips time has called another process, even a server that the testkit has started
 */
public record SeenStores(Set<ForeignStore> all, boolean isWatched, boolean hasOtherClock) implements Serializable {

    /** The stores of a run that the testkit has not watched. */
    public static final SeenStores UNKNOWN = new SeenStores(Set.of(), false);

    /** Copies the set. */
    public SeenStores {
        all = Set.copyOf(all);
    }

    /** Takes the stores of a run that has not skipped time. */
    public SeenStores(Set<ForeignStore> all, boolean isWatched) {
        this(all, isWatched, false);
    }

    /** {@return the stores that one of two sources knows} */
    public SeenStores plus(SeenStores more) {
        return new SeenStores(
                Stream.concat(all.stream(), more.all.stream()).collect(Collectors.toSet()),
                isWatched || more.isWatched,
                hasOtherClock || more.hasOtherClock);
    }

    /** {@return the places of the stores of this kind, in their order} */
    public List<String> places(ForeignStore.Kind kind) {
        return all.stream()
                .filter(store -> store.kind() == kind)
                .map(ForeignStore::place)
                .sorted()
                .toList();
    }

    /** {@return whether one of the stores has this kind} */
    public boolean have(ForeignStore.Kind kind) {
        return all.stream().anyMatch(store -> store.kind() == kind);
    }
}
