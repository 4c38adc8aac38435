package io.embeddedcluster.internal.engine;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Says whether all replicas have reached the position that their leader had at first. Later writes do not count, because replicas are always
 * a little behind while a client writes.
 *
 * <p>Threading: the thread of one wait.
 */
public final class CatchUp implements BooleanSupplier {

    /** How much of one log the leader has, and how much each replica has. */
    public record Positions(long ofLeader, List<Long> ofReplicas) {}

    private final Supplier<Optional<Positions>> positions;
    private long goal = Long.MAX_VALUE;

    /** Begins a wait. The positions are empty unless a node leads, and each replica runs and follows this node. */
    public CatchUp(Supplier<Optional<Positions>> positions) {
        this.positions = positions;
    }

    @Override
    public boolean getAsBoolean() {
        Optional<Positions> now = positions.get();
        now.ifPresent(known -> goal = Math.min(goal, known.ofLeader())); // a later leader can have a shorter log
        return now.isPresent() && Collections.min(now.get().ofReplicas()) >= goal;
    }
}
