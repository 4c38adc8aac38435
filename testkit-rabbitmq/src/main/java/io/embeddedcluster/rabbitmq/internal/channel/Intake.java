package io.embeddedcluster.rabbitmq.internal.channel;

import io.embeddedcluster.rabbitmq.internal.message.DeadLetter;
import io.embeddedcluster.rabbitmq.internal.message.Envelope;
import io.embeddedcluster.rabbitmq.internal.topology.Exchange;
import io.embeddedcluster.rabbitmq.internal.topology.Permission;
import io.embeddedcluster.rabbitmq.internal.topology.QueueArguments;
import io.embeddedcluster.rabbitmq.internal.topology.RabbitRelease;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.Content;
import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.MalformedFieldException;
import io.embeddedcluster.rabbitmq.internal.wire.MessageProperties;
import io.embeddedcluster.rabbitmq.internal.wire.Property;
import io.embeddedcluster.rabbitmq.internal.wire.ReplyCode;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A message that a channel has checked.
 *
 * @param headers by which an exchange routes the message
 * @spec https://www.rabbitmq.com/docs/sender-selected Sender-selected distribution
 * @spec https://www.rabbitmq.com/docs/validated-user-id Validated user id
 */
record Intake(Envelope message, Table headers) {

    private static final Pattern NUMBER = Pattern.compile("([+-]?\\d+)(.*)", Pattern.DOTALL);
    private static final int PERSISTENT = 2;

    /**
     * Checks a message in the order of RabbitMQ.
     *
     * @param replyAddress of this channel, if it consumes direct replies
     */
    static Intake of(ClientMethod.Publish method, Content content, Guard guard, Optional<String> replyAddress) {
        if (method.isImmediate()) {
            throw ReplyCode.NOT_IMPLEMENTED.because("immediate=true");
        }
        Resource name = guard.exchange(method.exchange());
        guard.require(Permission.Access.WRITE, name);
        Exchange exchange = guard.host().exchange(name.name()).orElseThrow(name::notFound);
        if (exchange.isInternal()) {
            throw ReplyCode.ACCESS_REFUSED.because("cannot publish to internal " + name);
        }
        MessageProperties given = properties(content);
        MessageProperties properties = withReplyAddress(given, replyAddress);
        long ttlMillis =
                properties.text(Property.EXPIRATION).map(Intake::ttlMillis).orElse(Envelope.FOR_EVER);
        boolean isOld = guard.node().config().release() == RabbitRelease.V3_13;
        Table headers = isOld ? DeadLetter.withoutBrokenDeaths(properties.headers()) : properties.headers();
        if (exchange.isDelayed()) {
            requireDelay(headers);
        }
        List<String> keys = new ArrayList<>(1);
        keys.add(method.key());
        keys.addAll(keys(headers, "CC"));
        List<String> hiddenKeys = keys(headers, "BCC");
        if (!headers.fields().isEmpty()) {
            properties = properties.withHeaders(headers.without("BCC"));
        }
        if (ttlMillis != Envelope.FOR_EVER) {
            properties = properties.with(Property.EXPIRATION, FieldValue.of(Long.toString(ttlMillis)));
        }
        Envelope message = Envelope.of(new Envelope.Parts(
                guard.node().ids().next(),
                name.name(),
                keys,
                hiddenKeys,
                headers.fields().isEmpty() && properties.equals(given)
                        ? content
                        : new Content(properties.toBytes(), content.body()),
                properties.octet(Property.PRIORITY, Envelope.NO_PRIORITY),
                properties.octet(Property.DELIVERY_MODE, 0) == PERSISTENT,
                ttlMillis,
                false,
                0));
        // RabbitMQ 3.13 does not check the keys of the headers.
        (isOld ? List.of(method.key()) : message.allKeys())
                .forEach(key -> guard.requireTopic(Permission.Access.WRITE, exchange, key));
        properties.text(Property.USER_ID).ifPresent(claimed -> requireUser(claimed, guard));
        return new Intake(message, properties.headers());
    }

    // Reference rabbitmq#answers: malformed properties of a message | 541 without a text | 541 with the reason
    private static MessageProperties properties(Content content) {
        try {
            return MessageProperties.read(content.properties());
        } catch (MalformedFieldException e) {
            throw ReplyCode.INTERNAL_ERROR.because("the properties of the message are malformed: " + e.getMessage());
        }
    }

    private static MessageProperties withReplyAddress(MessageProperties properties, Optional<String> address) {
        if (!properties.text(Property.REPLY_TO).orElse("").equals(DirectReplies.QUEUE)) {
            return properties;
        }
        return properties.with(
                Property.REPLY_TO,
                FieldValue.of(address.orElseThrow(
                        () -> ReplyCode.PRECONDITION_FAILED.because("fast reply consumer does not exist"))));
    }

    private static long ttlMillis(String expiration) {
        Matcher parts = NUMBER.matcher(expiration);
        String problem = "no_integer";
        if (parts.matches()) {
            BigInteger millis = new BigInteger(parts.group(1));
            if (!parts.group(2).isEmpty()) {
                problem = "{leftover_string,\"" + parts.group(2) + "\"}";
            } else if (millis.signum() < 0
                    || millis.compareTo(BigInteger.valueOf(QueueArguments.MOST_TTL_MILLIS)) > 0) {
                problem = (millis.signum() < 0 ? "{value_negative," : "{value_too_large,") + millis + "}";
            } else {
                return millis.longValueExact();
            }
        }
        throw ReplyCode.PRECONDITION_FAILED.because("invalid expiration '" + expiration + "': " + problem);
    }

    /** The plugin crashes the channel if the delay is a text that is not a number. */
    private static void requireDelay(Table headers) {
        if (headers.text(Exchange.DELAY).isPresent()
                && Exchange.delayMillis(headers).isEmpty()) {
            throw ReplyCode.INTERNAL_ERROR.because("the header " + Exchange.DELAY + " is not a number");
        }
    }

    private static List<String> keys(Table headers, String name) {
        FieldValue value = headers.fields().get(name);
        if (value == null) {
            return List.of();
        }
        if (value instanceof FieldValue.Array array) {
            return array.texts();
        }
        throw ReplyCode.PRECONDITION_FAILED.because(
                "invalid message: {unacceptable_type_in_header,\"" + name + "\"," + value.typeName() + "}");
    }

    private static void requireUser(String claimed, Guard guard) {
        String user = guard.login().user();
        if (!claimed.equals(user)
                && guard.node()
                        .topology()
                        .user(user)
                        .filter(known -> known.tags().contains("impersonator"))
                        .isEmpty()) {
            throw ReplyCode.PRECONDITION_FAILED.because(
                    "user_id property set to '" + claimed + "' but authenticated user was '" + user + "'");
        }
    }
}
