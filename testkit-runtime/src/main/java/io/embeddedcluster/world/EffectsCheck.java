package io.embeddedcluster.world;

import io.embeddedcluster.check.CheckResult;
import java.util.Optional;
import java.util.function.Function;

/**
 * Compares {@link Effects} with their causes: other effects, the records of Kafka topics, the messages of queues or of
 * ZeroMQ links, or the jobs of Redis lists and streams. A check looks at the present state, so wait for the application
 * before you call the check. Only after a {@linkplain MomentFaults#inject fault by name} does the check itself wait.
 *
 * <p>A check of Kafka topics treats their records as follows:
 *
 * <ul>
 *   <li>If the broker has acknowledged a record, and has later lost or deleted it, the check still demands an effect.
 *       If the whole topic is deleted, the check demands this only in the test that wrote the record.
 *   <li>If log compaction has removed a record, the check demands no effect.
 *   <li>If a record belongs to an aborted transaction, the check fails if the record has an effect.
 *   <li>If several consumer groups read the topic, the check cannot know which group should have done the work. So its
 *       failure lists what each group has done.
 *   <li>If several tests share a cluster, a topic still has the records of earlier tests. The check ignores such an old
 *       record if your application has processed it in an earlier test. Otherwise the check demands that your
 *       application processes it now.
 *   <li>If the present test reuses a name of an earlier test, as by sending or shipping {@code order-1} again, the
 *       check also takes the old record {@code order-1} into account.
 * </ul>
 *
 * <p>The other checks cover what has happened since the world began.
 *
 * <p>If a topic or queue has the message {@code coat} twice, a customer may have ordered two coats, or the producer may
 * have sent one order twice. The first of these rules that applies decides how many effects the check demands:
 *
 * <ul>
 *   <li>One, if your {@link #namedBy} function returns the same name for both messages.
 *   <li>One, if the second message is a retry: it repeats the same batch, it has the same message id, or the broker has
 *       not confirmed the first message.
 *   <li>One, if the second message exists because a server has moved the first message from another place.
 *   <li>Two, if one client has sent both messages to the same topic or queue, and no fault came in between. The client
 *       then had no reason to repeat a message.
 *   <li>One or two, if two clients have sent the messages, or if a fault came between the two sends. The check cannot
 *       know which number is right. For example, {@code happenedOnceFor} fails for three shipments, but cannot decide
 *       for one shipment or two.
 * </ul>
 *
 * <p>Two equal entries in a list of causes need two effects. If a fault came between them, the check cannot know
 * whether they need one effect or two.
 *
 * <p>A failed check throws a {@link io.embeddedcluster.check.CheckFailedError} that names the effect and the reason. A
 * check throws an {@link IllegalArgumentException} unless exactly one cluster has all the topics or queues. If a check
 * cannot decide whether your application has worked correctly, it throws a {@link ClusterStateException} with the
 * reason. This happens in these situations:
 *
 * <ul>
 *   <li>The check has nothing to compare. It needs one message that your application had to process or has processed,
 *       or one entry in the list of causes. A record of an aborted transaction is enough too. Of several topics or
 *       queues, only one must have messages.
 *   <li>Your application has reported an effect, but no message matches this effect.
 *   <li>The check needs the messages of a queue, but the servers have not recorded any. Set {@code history = true}, so
 *       that they record all requests.
 *   <li>The {@code toString()} of an effect does not show its contents, as with a Java record that has a
 *       {@code byte[]}.
 *   <li>An effect matches several different records, for example because they have the same key. Give each record its
 *       own name with {@link #namedBy}.
 *   <li>The result depends on whether two equal messages are two orders, or one order that was sent twice.
 *   <li>The transaction of a record is still open, its partition has no leader, or its log is damaged.
 *   <li>The check needs a record that it can no longer read. Kafka has deleted the record before the history began, has
 *       compacted it away, or has lost a batch that was too large to record.
 *   <li>The history is incomplete.
 * </ul>
 *
 * <p>A fault can make a correct application refuse the only order of your test. The check then has nothing to compare,
 * so let your test send a second order.
 *
 * <p>Only the testkit implements this interface. Threading: any thread.
 *
 * @param <T> the type of the effects
 */
public interface EffectsCheck<T> {

    /**
     * Returns a check that finds the effect of each message with this function. By default, an effect is the text of
     * one field of its message: the field that matches the most effects, such as the value or the key. An effect can
     * also be the bytes of this field. With this function, all messages with one name count as one.
     *
     * <p>Your application may retry a message by publishing it to its queue again. If it uses the connection that has
     * published the original, the check takes the two messages for two orders. In this case, pass a function that
     * returns the id of the order.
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
     *
     * <p>The check needs two processed messages whose order it can compare: two records with the same key, or two
     * messages of the same queue.
     */
    CheckResult inOrderPerKey(String source, String... moreSources);
}
