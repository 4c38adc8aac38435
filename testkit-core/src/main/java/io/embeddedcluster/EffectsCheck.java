package io.embeddedcluster;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.kafka.EffectQuestion;
import io.embeddedcluster.internal.engine.kafka.FindingsResult;
import io.embeddedcluster.internal.engine.kafka.KafkaHistory;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares {@link Effects} with the records of topics. A check looks at the present state, and does not wait for the application.
 *
 * <p>Copies of a record count as one, because a record that was written twice must still have only one effect. Different records with one
 * name count as one only with {@link #namedBy}. Records of aborted transactions must have no effect. A record that was acknowledged and then
 * lost or deleted must have its effect, unless compaction has replaced it.
 *
 * <p>Each check throws a {@link CheckFailedError} that names the record and the reason. It throws a {@link TestkitException} if the result is
 * unknown, for example because an effect has no record or a partition has no leader. It throws an {@link IllegalArgumentException} for a
 * topic that does not exist.
 *
 * <p>Threading: any thread.
 *
 * @param <T> the type of the effects
 */
public final class EffectsCheck<T> {

    private static final int SHOWN_ANOMALIES = 10;

    private final Cluster cluster;
    private final KafkaHistory history;
    private final String list;
    private final Optional<EffectQuestion.Naming> naming;
    private final Runnable markAsUsed;

    EffectsCheck(
            Cluster cluster,
            KafkaHistory history,
            String list,
            Optional<EffectQuestion.Naming> naming,
            Runnable markAsUsed) {
        this.cluster = cluster;
        this.history = history;
        this.list = list;
        this.naming = naming;
        this.markAsUsed = markAsUsed;
    }

    /**
     * Returns a check that finds the effect of each record with this function. By default, an effect is the value of its record as text, or
     * else its key.
     *
     * @param effectOf returns the effect; empty for a record that the application should ignore
     */
    public EffectsCheck<T> namedBy(Function<CommittedRecord, Optional<T>> effectOf) {
        return new EffectsCheck<>(
                cluster,
                history,
                list,
                Optional.of((topic, partition, record) -> effectOf.apply(TopicViews.committed(topic, partition, record))
                        .map(Object::toString)),
                markAsUsed);
    }

    /** Checks that each record of these topics has had its effect exactly once. */
    public CheckResult happenedOnceFor(String topic, String... moreTopics) {
        return check(EffectQuestion.Guarantee.EXACTLY_ONCE, topic, moreTopics);
    }

    /** Checks that each record of these topics has had its effect, perhaps several times. */
    public CheckResult atLeastOnce(String topic, String... moreTopics) {
        return check(EffectQuestion.Guarantee.AT_LEAST_ONCE, topic, moreTopics);
    }

    /**
     * Checks that the records with the same key in the same partition have had their first effects in the order of the log. Records without a
     * key count as one key. Effects may be missing or repeated.
     */
    public CheckResult inOrderPerKey(String topic, String... moreTopics) {
        return check(EffectQuestion.Guarantee.IN_ORDER_PER_KEY, topic, moreTopics);
    }

    private CheckResult check(EffectQuestion.Guarantee guarantee, String topic, String[] moreTopics) {
        markAsUsed.run();
        List<String> topics =
                Stream.concat(Stream.of(topic), Stream.of(moreTopics)).toList();
        topics.forEach(cluster::topic);
        CheckResult nothing = new CheckResult(
                List.of(), history.effectCount(list) + " effects " + list + " for " + String.join(", ", topics));
        CheckResult result;
        try {
            result = FindingsResult.add(nothing, history.check(new EffectQuestion(list, topics, guarantee, naming)));
        } catch (EngineException e) {
            throw new TestkitException(String.valueOf(e.getMessage()), e);
        }
        if (!result.isValid()) {
            throw new CheckFailedError(result, message(result));
        }
        return result;
    }

    private static String message(CheckResult result) {
        StringBuilder message = new StringBuilder();
        result.anomalies().stream()
                .limit(SHOWN_ANOMALIES)
                .forEach(anomaly -> message.append(anomaly).append('\n'));
        if (result.anomalies().size() > SHOWN_ANOMALIES) {
            message.append("… and more\n");
        }
        return message.append("checked: ").append(result.summary()).toString();
    }
}
