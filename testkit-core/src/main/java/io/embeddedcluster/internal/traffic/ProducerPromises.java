package io.embeddedcluster.internal.traffic;

import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerConfig;

/**
 * The promises that the configs of a producer can break when a partition gets another leader. Each reason is a sentence.
 *
 * @param mayLose why an acknowledged record can be lost
 * @param mayDouble why a record can be written twice
 * @param mayReorder why the records of a key can change their order
 */
public record ProducerPromises(Optional<String> mayLose, Optional<String> mayDouble, Optional<String> mayReorder) {

    /** Asks the user's version of the client, which knows its defaults. For example, {@code acks=1} switches idempotence off. */
    static ProducerPromises of(Map<String, Object> configs) {
        ProducerConfig config = new ProducerConfig(configs);
        String acks = config.getString("acks");
        boolean repeatsBlindly =
                !config.getBoolean("enable.idempotence") && config.getInt("retries") > 0 && !acks.equals("0");
        int inFlight = config.getInt("max.in.flight.requests.per.connection");
        String cure = " (expected: enable.idempotence=true and acks=all)";
        return new ProducerPromises(
                reasonIf(
                        acks.equals("0") || acks.equals("1"),
                        "With acks=" + acks + ", the producer reports success before the followers have a record"
                                + " (expected: acks=all)"),
                reasonIf(repeatsBlindly, "Without idempotence, a retry writes a record again" + cure),
                reasonIf(
                        repeatsBlindly && inFlight > 1,
                        "Without idempotence and with max.in.flight.requests.per.connection=" + inFlight
                                + ", a retry can come after later records" + cure));
    }

    private static Optional<String> reasonIf(boolean applies, String reason) {
        return applies ? Optional.of(reason) : Optional.empty();
    }
}
