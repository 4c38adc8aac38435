package io.embeddedcluster.world;

import io.embeddedcluster.check.CheckResult;
import java.util.Optional;
import java.util.function.Function;

/**
 * Compares {@link Effects} with their causes: other effects, the records of Kafka topics, or the jobs of Redis lists and streams. A check looks at
 * the present state, and does not wait for the application. A message that was sent again for lack of a confirmation needs no second effect. Equal causes
 * that one client has sent separately need one effect each. If a fault came between them, the result can be unknown.
 *
 * <p>A check of topics covers all their records, except those that an earlier test has handled. The other checks cover what has happened since the world began.
 *
 * <p>Each check throws a {@link io.embeddedcluster.check.CheckFailedError} that names the effect and the reason. It throws a {@link
 * ClusterStateException} if the result is unknown, or if it has nothing to compare: no cause, or no two effects with an order. It throws an {@link IllegalArgumentException} unless exactly one cluster has all the topics or
 * queues.
 *
 * <p>Only the testkit implements this interface. Threading: any thread.
 *
 * @param <T> the type of the effects
 */
public interface EffectsCheck<T> {

    /**
     * Returns a check that finds the effect of each message with this function. By default, an effect is the text of one field of its message: the
     * field that matches the most effects. With this function, all messages with one name count as one.
     *
     * @param effectOf returns the effect; empty for a message that the application should ignore
     */
    EffectsCheck<T> namedBy(Function<Message, Optional<T>> effectOf);

    /**
     * Checks that each effect of another list has had its effect here, and that no effect here has happened twice. An effect without a cause is
     * allowed, because a call that has failed can still take effect.
     */
    CheckResult happenedOnceFor(Effects<?> causes);

    /** Checks that each message of these topics or queues has had its effect exactly once. */
    CheckResult happenedOnceFor(String source, String... moreSources);

    /** Checks that each effect of another list has had its effect here, perhaps several times. */
    CheckResult atLeastOnce(Effects<?> causes);

    /** Checks that each message of these topics or queues has had its effect, perhaps several times. */
    CheckResult atLeastOnce(String source, String... moreSources);

    /**
     * Checks that messages have had their first effects in the order in which they were stored: the records with the same key in one partition, or
     * all messages of one queue. With RocketMQ, these are the messages with equal keys, or else of one queue. Effects may be missing or repeated.
     */
    CheckResult inOrderPerKey(String source, String... moreSources);
}
