package io.embeddedcluster.rabbitmq.internal.topology;

import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings with which RabbitMQ 3.13 mirrors a classic queue.
 *
 * @param settings the policy of the queue; empty if the queue cannot have mirrors
 * @spec https://www.rabbitmq.com/docs/3.13/ha Classic queue mirroring
 */
public record MirrorPolicy(Table settings) {

    /** The beginning of the names of these settings. */
    public static final String PREFIX = "ha-";

    /** {@return whether the policy asks for mirrors} */
    public boolean isOn() {
        return settings.get("ha-mode").isPresent();
    }

    /** {@return whether RabbitMQ takes the mirror settings of this policy together} */
    public boolean isValid() {
        Optional<FieldValue> parameter = settings.get("ha-params");
        return switch (settings.text("ha-mode").orElse("")) {
            case "all" -> parameter.isEmpty();
            case "exactly" -> settings.whole("ha-params").orElse(0) > 0;
            case "nodes" -> !nodeNames().isEmpty();
            default -> settings.fields().keySet().stream().noneMatch(key -> key.startsWith(PREFIX));
        };
    }

    private List<String> nodeNames() {
        return settings.fields().get("ha-params") instanceof FieldValue.Array names ? names.texts() : List.of();
    }

    // Reference rabbitmq#differences-from-rabbitmq-313: `sync_queue` | synchronises the mirrors of a queue | is not
    // supported
    // Reference rabbitmq#differences-from-rabbitmq-313: a policy `ha-mode: nodes` that does not list the queue's
    // present node | moves the queue | leaves the queue on its node
    /** {@return the running nodes that must have a mirror} The present mirrors keep their order, and come first. */
    public List<Integer> mirrors(int home, List<Integer> present, List<Integer> running) {
        Stream<Integer> candidates = Stream.concat(present.stream(), running.stream())
                .distinct()
                .filter(node -> node != home && running.contains(node));
        return switch (settings.text("ha-mode").orElse("")) {
            case "all" -> candidates.toList();
            case "exactly" ->
                candidates
                        .limit(Math.max(0, settings.whole("ha-params").orElse(1) - 1))
                        .toList();
            case "nodes" ->
                candidates
                        .filter(node -> nodeNames().contains("rabbit-" + node + "@localhost"))
                        .toList();
            default -> List.of();
        };
    }

    // Reference rabbitmq#mirrored-queues: A new mirror begins empty unless the policy has `ha-sync-mode: automatic`, so
    // a failover can lose confirmed messages.
    /** {@return whether a new mirror gets the messages that the queue has already} */
    public boolean syncsAutomatically() {
        return settings.text("ha-sync-mode").orElse("manual").equals("automatic");
    }

    /** {@return whether a mirror that lacks messages takes the queue over, after a shutdown or a failure of the queue's node} */
    public boolean promotesUnsynced(boolean isShutdown) {
        Optional<String> word = settings.text(isShutdown ? "ha-promote-on-shutdown" : "ha-promote-on-failure");
        return word.map("always"::equals).orElse(!isShutdown);
    }
}
