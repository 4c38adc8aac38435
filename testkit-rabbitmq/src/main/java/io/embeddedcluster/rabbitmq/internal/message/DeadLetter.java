package io.embeddedcluster.rabbitmq.internal.message;

import io.embeddedcluster.rabbitmq.internal.topology.RabbitRelease;
import io.embeddedcluster.rabbitmq.internal.wire.Content;
import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.MessageProperties;
import io.embeddedcluster.rabbitmq.internal.wire.Property;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A message that a queue has given up, with its deaths in its headers.
 *
 * @param deaths the tables of the header {@code x-death}, newest first
 * @spec https://www.rabbitmq.com/docs/dlx Dead letter exchanges
 */
public record DeadLetter(Envelope message, Table headers, List<Table> deaths) {

    private static final String DEATHS = "x-death";

    /**
     * One death of a message.
     *
     * @param key replaces the routing keys
     */
    public record Death(String queue, Removal reason, long wallMillis, String exchange, Optional<String> key) {}

    // Reference rabbitmq#releases: the count in the header `x-death`, if a client republishes a dead letter | continues
    // | starts again | starts again
    /** {@return the dead letter of a message, with a new id} */
    public static DeadLetter of(Envelope old, Death death, long id, RabbitRelease release) {
        MessageProperties properties = old.properties();
        // From RabbitMQ 4.0 on, the deaths that a publisher has written do not count.
        boolean hasDied = old.hasDied()
                || (release == RabbitRelease.V3_13
                        && properties.headers().fields().get(DEATHS) instanceof FieldValue.Array);
        List<Table> deaths = deaths(old, properties, death, hasDied);
        Table headers = properties.headers().with(DEATHS, new FieldValue.Array(List.copyOf(deaths)));
        for (String prefix : hasDied ? List.of("x-last-death-") : List.of("x-first-death-", "x-last-death-")) {
            headers = headers.with(prefix + "exchange", old.exchange())
                    .with(prefix + "queue", death.queue())
                    .with(prefix + "reason", death.reason().word());
        }

        Content content = new Content(
                properties.without(Property.EXPIRATION).withHeaders(headers).toBytes(),
                old.content().body());
        Envelope message = Envelope.of(new Envelope.Parts(
                id,
                death.exchange(),
                death.key().map(List::of).orElse(old.keys()),
                death.key().isPresent() ? List.of() : old.hiddenKeys(),
                content,
                old.priority(Envelope.NO_PRIORITY),
                old.isPersistent(),
                Envelope.FOR_EVER,
                true,
                old.failedCount()));
        return new DeadLetter(message, headers, deaths);
    }

    private static List<Table> deaths(Envelope old, MessageProperties properties, Death death, boolean hasDied) {
        List<Table> deaths = new ArrayList<>();
        if (hasDied && properties.headers().fields().get(DEATHS) instanceof FieldValue.Array earlier) {
            earlier.values().forEach(each -> deaths.add((Table) each));
        }
        Optional<Table> same = deaths.stream()
                .filter(each -> isAt(each, death.queue()) && has(each, death.reason()))
                .findFirst();
        same.ifPresent(deaths::remove);
        deaths.add(
                0,
                same.map(each -> each.with(
                                "count", FieldValue.of(each.whole("count").orElseThrow() + 1)))
                        .orElseGet(() -> first(old, properties, death)));
        return deaths;
    }

    /** {@return the headers of a publisher as RabbitMQ 3.13 keeps them} */
    public static Table withoutBrokenDeaths(Table headers) {
        return headers.fields().get(DEATHS) instanceof FieldValue.Array all
                ? headers.with(
                        DEATHS,
                        new FieldValue.Array(all.values().stream()
                                .filter(each -> each instanceof Table death && isComplete(death))
                                .toList()))
                : headers;
    }

    private static boolean isComplete(Table death) {
        return death.text("queue").isPresent()
                && death.text("reason").isPresent()
                && death.whole("count").isPresent()
                && death.fields().keySet().containsAll(List.of("exchange", "routing-keys", "time"));
    }

    private static Table first(Envelope old, MessageProperties properties, Death death) {
        return properties
                .text(Property.EXPIRATION)
                .map(text -> Table.EMPTY.with("original-expiration", text))
                .orElse(Table.EMPTY)
                .with("count", FieldValue.of(1))
                .with("reason", death.reason().word())
                .with("queue", death.queue())
                .with("time", new FieldValue.Timestamp(TimeUnit.MILLISECONDS.toSeconds(death.wallMillis())))
                .with("exchange", old.exchange())
                .with("routing-keys", FieldValue.of(old.keys()));
    }

    /** {@return whether the message has died in this queue before, and no consumer has rejected it since then} The queue does not get it. */
    public boolean wouldCircle(String queue) {
        for (Table death : deaths) {
            if (has(death, Removal.REJECTED)) {
                return false;
            }
            if (isAt(death, queue)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isAt(Table death, String queue) {
        return death.text("queue").orElseThrow().equals(queue);
    }

    private static boolean has(Table death, Removal reason) {
        return death.text("reason").orElseThrow().equals(reason.word());
    }
}
