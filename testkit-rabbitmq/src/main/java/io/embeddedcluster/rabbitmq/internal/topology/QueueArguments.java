package io.embeddedcluster.rabbitmq.internal.topology;

import io.embeddedcluster.rabbitmq.internal.wire.AmqpException;
import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.ReplyCode;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The arguments of queues and consumers: which type of queue takes them, their allowed values, and how a policy changes them.
 *
 * @spec https://www.rabbitmq.com/docs/queues#optional-arguments Optional arguments
 */
public final class QueueArguments {

    /** The argument with the type of a queue. */
    public static final String TYPE = "x-queue-type";

    /** The argument with the exchange for dead letters. */
    public static final String DEAD_LETTER_EXCHANGE = "x-dead-letter-exchange";

    /** The argument that replaces the routing key of dead letters. */
    public static final String DEAD_LETTER_KEY = "x-dead-letter-routing-key";

    /** The argument of a queue with the longest time until an acknowledgement, in milliseconds. */
    public static final String CONSUMER_TIMEOUT = "x-consumer-timeout";

    /** The argument of a consumer that does not go on at a mirror. */
    public static final String CANCEL_ON_FAILOVER = "x-cancel-on-ha-failover";

    /** The longest time to live: ten years. */
    public static final long MOST_TTL_MILLIS = 315_360_000_000L;

    private static final int MOST_PRIORITY = 255;

    /** In the order in which RabbitMQ compares them. */
    private static final List<String> OF_CLASSIC = names(
            "expires message-ttl dead-letter-exchange dead-letter-routing-key max-length max-length-bytes max-priority overflow queue-mode queue-version single-active-consumer queue-type queue-master-locator queue-leader-locator");

    private static final List<String> OF_QUORUM = names(
            "dead-letter-exchange dead-letter-routing-key dead-letter-strategy expires max-length max-length-bytes max-in-memory-length max-in-memory-bytes overflow single-active-consumer queue-type quorum-initial-group-size delivery-limit message-ttl queue-leader-locator");
    private static final List<String> OF_STREAMS =
            names("max-age stream-max-segment-size-bytes stream-filter-size-bytes initial-cluster-size");

    /** In the order in which RabbitMQ checks their values. */
    private static final List<String> CHECKED = names(
            "expires message-ttl dead-letter-exchange dead-letter-routing-key dead-letter-strategy max-length max-length-bytes max-in-memory-length max-in-memory-bytes max-priority overflow queue-mode queue-version single-active-consumer quorum-initial-group-size queue-leader-locator");

    // Reference rabbitmq#differences-from-rabbitmq-43: `x-delayed-retry-…`, `x-consumer-disconnected-timeout`,
    // `x-modulus-hash` | work | are refused
    /** The arguments of quorum queues in RabbitMQ 4.3 that the nodes lack. */
    public static final List<String> LACKING =
            names("consumer-disconnected-timeout delayed-retry-type delayed-retry-min delayed-retry-max");

    private QueueArguments() {}

    private static List<String> names(String words) {
        return Arrays.stream(words.split(" ", -1)).map(word -> "x-" + word).toList();
    }

    /** {@return the names of the arguments that this type of queue knows} */
    public static List<String> of(QueueKind kind) {
        return kind == QueueKind.QUORUM ? OF_QUORUM : OF_CLASSIC;
    }

    /**
     * Checks the arguments of a new queue, which must have a type.
     *
     * @return the type
     * @throws AmqpException if an argument is wrong
     */
    public static QueueKind check(Resource queue, Table arguments, RabbitRelease release) {
        QueueKind kind = kind(queue, arguments.get(TYPE).orElseThrow());
        if (release == RabbitRelease.V3_13
                && kind == QueueKind.CLASSIC
                && arguments.get("x-queue-leader-locator").isPresent()) {
            throw invalid("x-queue-leader-locator", queue + " of queue type " + kind.module());
        }
        for (String name : CHECKED) {
            if (of(kind).contains(name)) {
                arguments
                        .get(name)
                        .flatMap(value -> complaint(name, value, arguments))
                        .ifPresent(complaint -> {
                            throw invalid(name, queue + ": " + complaint);
                        });
            }
        }
        for (String name : arguments.fields().keySet()) {
            if (!of(kind).contains(name)
                    && (OF_CLASSIC.contains(name) || OF_QUORUM.contains(name) || OF_STREAMS.contains(name))) {
                throw invalid(name, queue + " of queue type " + kind.module());
            }
        }
        if (release == RabbitRelease.V4_3) {
            checkFor43(queue, kind, arguments);
        }
        return kind;
    }

    private static void checkFor43(Resource queue, QueueKind kind, Table arguments) {
        arguments.fields().forEach((name, value) -> {
            if (kind == QueueKind.CLASSIC && (name.equals(CONSUMER_TIMEOUT) || LACKING.contains(name))) {
                throw invalid(name, queue + " of queue type " + kind.module());
            } else if (LACKING.contains(name)) {
                throw invalid(name, queue + ": the testkit lacks this argument");
            } else if (name.equals("x-queue-version") && value.shown().equals("1")) {
                throw invalid(name, queue + ": \"unsupported queue version '1'\"");
            }
        });
    }

    // Reference rabbitmq#answers: a queue of the type `stream` | is declared | gets 406
    private static QueueKind kind(Resource queue, FieldValue value) {
        String word = value.asText().orElseThrow(() -> invalid(TYPE, queue + ": " + unacceptable(value)));
        if (word.equals("stream")) {
            throw ReplyCode.PRECONDITION_FAILED.because("the testkit has no streams, so it cannot declare " + queue
                    + " (expected: x-queue-type classic or quorum)");
        }
        return QueueKind.of(word)
                .filter(kind -> kind.word().equals(word))
                .orElseThrow(() -> invalid(TYPE, queue + ": \"unsupported queue type '" + word + "'\""));
    }

    /**
     * Checks the arguments of a consumer.
     *
     * @throws AmqpException if an argument is wrong
     */
    public static void checkOfConsumer(QueueDefinition queue, Table arguments) {
        arguments
                .get("x-priority")
                .flatMap(value -> number(value, Long.MIN_VALUE, Long.MAX_VALUE, ""))
                .ifPresent(complaint -> {
                    throw invalid("x-priority", queue.name() + ": " + complaint);
                });
        arguments
                .get(CANCEL_ON_FAILOVER)
                .filter(value -> queue.release() == RabbitRelease.V3_13)
                .ifPresent(value -> {
                    if (queue.isQuorum() || !(value instanceof FieldValue.Flag)) {
                        throw invalid(
                                CANCEL_ON_FAILOVER,
                                queue.name()
                                        + (queue.isQuorum()
                                                ? " of queue type "
                                                        + queue.kind().module()
                                                : ": " + unacceptable(value)));
                    }
                });
        for (String name : arguments.fields().keySet()) {
            if (name.equals("x-stream-offset")
                    || name.equals("x-stream-filter")
                    || name.equals("x-stream-match-unfiltered")
                    || (name.equals(CONSUMER_TIMEOUT) && queue.release() == RabbitRelease.V4_3 && !queue.isQuorum())) {
                throw invalid(
                        name, queue.name() + " of queue type " + queue.kind().module());
            }
        }
    }

    private static AmqpException invalid(String name, String rest) {
        return ReplyCode.PRECONDITION_FAILED.because("invalid arg '" + name + "' for " + rest);
    }

    private static Optional<String> complaint(String name, FieldValue value, Table all) {
        return switch (name) {
            case "x-expires" -> number(value, 1, MOST_TTL_MILLIS, "value_too_large");
            case "x-message-ttl" -> number(value, 0, MOST_TTL_MILLIS, "value_too_large");
            case "x-max-priority" -> number(value, 0, MOST_PRIORITY, "max_value_exceeded");
            case "x-quorum-initial-group-size" -> number(value, 1, Long.MAX_VALUE, "");
            case "x-queue-version" ->
                number(value, 0, Long.MAX_VALUE, "")
                        .or(() -> unless(
                                Set.of("1", "2").contains(value.shown()),
                                "\"unsupported queue version '" + value.shown() + "'\""));
            case DEAD_LETTER_EXCHANGE -> text(value);
            case DEAD_LETTER_KEY ->
                text(value)
                        .or(() -> unless(all.get(DEAD_LETTER_EXCHANGE).isPresent(), "routing_key_but_no_dlx_defined"));
            case "x-dead-letter-strategy" -> word(value, "invalid_dlx_strategy", "at-most-once", "at-least-once");
            case "x-overflow" -> word(value, "invalid_overflow", "drop-head", "reject-publish", "reject-publish-dlx");
            case "x-queue-mode" -> word(value, "\"unsupported queue mode '" + value.shown() + "'\"", "default", "lazy");
            case "x-queue-leader-locator" ->
                word(value, "invalid_queue_locator_arg", "client-local", "balanced", "random", "least-leaders");
            case "x-single-active-consumer" -> unless(value instanceof FieldValue.Flag, unacceptable(value));
            default -> number(value, 0, Long.MAX_VALUE, "");
        };
    }

    private static Optional<String> number(FieldValue value, long least, long most, String ifLarger) {
        if (value.asWhole().isEmpty()) {
            return Optional.of("\"expected integer, got " + value.typeName() + "\"");
        }
        long number = value.asWhole().getAsLong();
        String problem = number > most ? ifLarger : number < 0 ? "value_negative" : "value_zero";
        return unless(number >= least && number <= most, "{" + problem + "," + number + "}");
    }

    private static Optional<String> text(FieldValue value) {
        return unless(value.asText().isPresent(), unacceptable(value));
    }

    private static Optional<String> word(FieldValue value, String ifOther, String... allowed) {
        return text(value).or(() -> unless(List.of(allowed).contains(value.shown()), ifOther));
    }

    private static String unacceptable(FieldValue value) {
        return "{unacceptable_type," + value.typeName() + "}";
    }

    private static Optional<String> unless(boolean isRight, String complaint) {
        return isRight ? Optional.empty() : Optional.of(complaint);
    }

    /** Of two limits, the smaller one counts. Otherwise the argument wins, except for the overflow of a quorum queue. */
    static Table merge(QueueDefinition queue, Table policy) {
        Map<String, FieldValue> merged = new LinkedHashMap<>(queue.arguments().fields());
        policy.fields().forEach((key, value) -> {
            String name = "x-" + key;
            if (of(queue.kind()).contains(name) || name.equals(CONSUMER_TIMEOUT)) {
                merged.merge(
                        name,
                        value,
                        (argument, ofPolicy) -> isSmaller(ofPolicy, argument, queue.release())
                                        || (queue.isQuorum() && key.equals("overflow"))
                                ? ofPolicy
                                : argument);
            }
        });
        return new Table(merged);
    }

    /** A negative number means no limit, except in RabbitMQ 3.13. */
    private static boolean isSmaller(FieldValue one, FieldValue other, RabbitRelease release) {
        Comparator<Long> order = release == RabbitRelease.V3_13 ? Long::compare : Long::compareUnsigned;
        return one.asWhole().isPresent()
                && other.asWhole().isPresent()
                && order.compare(one.asWhole().getAsLong(), other.asWhole().getAsLong()) < 0;
    }
}
