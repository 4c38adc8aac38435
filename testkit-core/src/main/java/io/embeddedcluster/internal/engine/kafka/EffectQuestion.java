package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.internal.effect.EffectQuery;
import io.embeddedcluster.internal.effect.FaultTimes;
import io.embeddedcluster.internal.effect.Guarantee;
import io.embeddedcluster.world.Message;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a test wants to know about a list of effects.
 *
 * @param list the name of the list
 * @param topics the topics whose records cause the effects
 * @param naming how a record names its effect; if empty, by its value or its key
 * @param faults of the whole world
 */
public record EffectQuestion(
        String list, List<String> topics, Guarantee guarantee, Optional<Naming> naming, FaultTimes faults) {

    /** Copies the list. */
    public EffectQuestion {
        topics = List.copyOf(topics);
    }

    /** {@return the question of a query; its rule for names sees a record as a message} */
    public static EffectQuestion of(
            EffectQuery query,
            List<String> topics,
            Optional<Function<Message, Optional<String>>> naming,
            RecordTexts texts) {
        return new EffectQuestion(
                query.list(),
                topics,
                query.guarantee(),
                naming.map(effectOf -> (topic, record) -> effectOf.apply(message(topic, record, texts))),
                query.faults());
    }

    private static Message message(String topic, StoredRecord record, RecordTexts texts) {
        Map<String, String> fields = new LinkedHashMap<>();
        Optional.ofNullable(record.key()).ifPresent(key -> fields.put("key", texts.whole(key)));
        Optional.ofNullable(record.value()).ifPresent(value -> fields.put("value", texts.whole(value)));
        return new Message(topic, fields);
    }

    /** The test's own rule for the effect of a record. */
    @FunctionalInterface
    public interface Naming {

        /** {@return the effect as text; empty if the record should have no effect} */
        Optional<String> effectOf(String topic, StoredRecord record);
    }
}
