package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.internal.effect.Guarantee;
import java.util.List;
import java.util.Optional;

/**
 * What a test wants to know about a list of effects.
 *
 * @param list the name of the list
 * @param topics the topics whose records cause the effects
 * @param naming how a record names its effect; if empty, by its value or its key
 */
public record EffectQuestion(String list, List<String> topics, Guarantee guarantee, Optional<Naming> naming) {

    /** Copies the list. */
    public EffectQuestion {
        topics = List.copyOf(topics);
    }

    /** The test's own rule for the effect of a record. */
    @FunctionalInterface
    public interface Naming {

        /** {@return the effect as text; empty if the record should have no effect} */
        Optional<String> effectOf(String topic, int partition, StoredRecord record);
    }
}
