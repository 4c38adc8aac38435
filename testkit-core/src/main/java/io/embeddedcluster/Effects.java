package io.embeddedcluster;

import io.embeddedcluster.internal.engine.kafka.KafkaHistory;
import java.util.Objects;
import java.util.Optional;

/**
 * What an application has done with its records: it has shipped orders, sent bills, or written rows. The application or a stub of its
 * surroundings reports each effect, and the test compares the effects with the records of a topic.
 *
 * <pre>{@code
 * Effects<String> shipped = cluster.effects("shipped");
 * Shop shop = new Shop(cluster.clientProperties(), shipped::add);
 * …
 * shipped.check().happenedOnceFor("orders");
 * }</pre>
 *
 * <p>Effects are a part of the cluster's history, and last as long as the cluster. Lists with the same name are the same list.
 *
 * <p>Threading: any thread, several at a time.
 *
 * @param <T> names a record; the check compares the results of {@code toString()}
 */
public final class Effects<T> {

    private final Cluster cluster;
    private final KafkaHistory history;
    private final String name;

    Effects(Cluster cluster, KafkaHistory history, String name) {
        if (name == null || name.isBlank()) {
            throw new IllegalArgumentException("name of effects: \"" + name + "\" (expected: a word such as shipped)");
        }
        this.cluster = cluster;
        this.history = history;
        this.name = name;
        history.start();
    }

    /**
     * Records that the application has processed a record.
     *
     * @param record the value of the record as text, or its key; {@link EffectsCheck#namedBy} allows other names
     */
    public void add(T record) {
        history.addEffect(name, Objects.requireNonNull(record, "effect").toString());
    }

    /** {@return how many effects were added, to wait for the application} */
    public long count() {
        return history.effectCount(name);
    }

    /**
     * Returns the checks that compare these effects with the records of topics. If the test calls none of them, the test fails at its end;
     * without JUnit Jupiter, {@link Cluster#close} fails.
     */
    public EffectsCheck<T> check() {
        return new EffectsCheck<>(
                cluster, history, name, Optional.empty(), history.unusedChecks().add(name));
    }

    @Override
    public String toString() {
        return name + " (" + count() + " effects)";
    }
}
