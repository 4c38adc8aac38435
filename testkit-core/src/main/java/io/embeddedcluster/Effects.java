package io.embeddedcluster;

import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import java.util.Optional;

/**
 * Lists what an application has done with its records: it has shipped orders, sent bills, or written rows. The application or a stub of its
 * surroundings reports each effect, and the test compares the effects with the records of a topic.
 *
 * <p>Effects are a part of the cluster's history, and last as long as the cluster. Lists with the same name are the same list, also if the
 * world of the cluster returns one of them.
 *
 * <p>Threading: any thread, several at a time.
 *
 * @param <T> names a record; the check compares the results of {@code toString()}, or the contents of arrays
 * @deprecated Use {@link io.embeddedcluster.world.Effects}, which {@link io.embeddedcluster.world.World#effects} returns for all systems.
 *     This class keeps working.
 * @hidden
 */
@Deprecated
public final class Effects<T> {

    private final Cluster cluster;
    private final KafkaEngine engine;
    private final String name;

    Effects(Cluster cluster, KafkaEngine engine, String name) {
        this.cluster = cluster;
        this.engine = engine;
        this.name = name;
        engine.effects().open(name);
        engine.history().start();
    }

    Cluster cluster() {
        return cluster;
    }

    String name() {
        return name;
    }

    /**
     * Records that the application has processed a record.
     *
     * @param record the value of the record as text, or its key; {@link EffectsCheck#namedBy} allows other names
     */
    public void add(T record) {
        engine.effects().add(name, record);
    }

    /** {@return how many effects were added, to wait for the application} */
    public long count() {
        return engine.effects().count(name);
    }

    /**
     * Returns the checks that compare these effects with the records of topics. If the test calls none of them, the test fails at its end;
     * without JUnit Jupiter, {@link Cluster#close} fails.
     */
    public EffectsCheck<T> check() {
        return new EffectsCheck<>(
                cluster,
                engine,
                name,
                Optional.empty(),
                engine.effects().unusedChecks().add(name));
    }

    @Override
    public String toString() {
        return name + " (" + count() + " effects)";
    }
}
