package io.embeddedcluster.rabbitmq.internal.channel;

import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongFunction;

/** Says what a request is about, for faults and for the history. */
public final class Subjects {

    /** The kind of subject for a queue. A message to the default exchange is about the queue with its routing key. */
    public static final String QUEUE = "queue";

    /** The kind of subject for an exchange. */
    public static final String EXCHANGE = "exchange";

    /** The kind of subject for the routing key of a message. */
    public static final String KEY = "routing-key";

    private Subjects() {}

    /**
     * Returns the subjects of a method. The first subject is the most important.
     *
     * @param queueOfTag finds the queue of a delivery tag
     */
    public static SortedSet<RequestSubject> of(ClientMethod method, LongFunction<Optional<String>> queueOfTag) {
        return new TreeSet<>(
                switch (method.id()) {
                    case PUBLISH -> ofMessage((ClientMethod.Publish) method);
                    case ACK, NACK, REJECT ->
                        queueOfTag
                                .apply(((ClientMethod.Settle) method).tag())
                                .map(Subjects::queue)
                                .orElse(List.of());
                    case GET -> queue(((ClientMethod.Get) method).queue());
                    case CONSUME -> queue(((ClientMethod.Consume) method).queue());
                    case QUEUE_DECLARE -> queue(((ClientMethod.DeclareQueue) method).queue());
                    case QUEUE_PURGE -> queue(((ClientMethod.PurgeQueue) method).queue());
                    case QUEUE_DELETE -> queue(((ClientMethod.DeleteQueue) method).queue());
                    case EXCHANGE_DECLARE ->
                        List.of(new RequestSubject(EXCHANGE, ((ClientMethod.DeclareExchange) method).exchange()));
                    case EXCHANGE_DELETE ->
                        List.of(new RequestSubject(EXCHANGE, ((ClientMethod.DeleteExchange) method).exchange()));
                    case QUEUE_BIND, QUEUE_UNBIND, EXCHANGE_BIND, EXCHANGE_UNBIND ->
                        ofBinding((ClientMethod.Bind) method);
                    default -> List.<RequestSubject>of();
                });
    }

    private static List<RequestSubject> queue(String name) {
        return List.of(new RequestSubject(QUEUE, name));
    }

    private static List<RequestSubject> ofMessage(ClientMethod.Publish publish) {
        return List.of(
                publish.exchange().isEmpty()
                        ? new RequestSubject(QUEUE, publish.key())
                        : new RequestSubject(EXCHANGE, publish.exchange()),
                new RequestSubject(KEY, publish.key()));
    }

    private static List<RequestSubject> ofBinding(ClientMethod.Bind bind) {
        return List.of(
                new RequestSubject(EXCHANGE, bind.source()),
                new RequestSubject(bind.isOfQueue() ? QUEUE : EXCHANGE, bind.destination()));
    }
}
