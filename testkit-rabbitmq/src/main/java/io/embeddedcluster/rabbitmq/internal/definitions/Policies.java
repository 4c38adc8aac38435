package io.embeddedcluster.rabbitmq.internal.definitions;

import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.topology.MirrorPolicy;
import io.embeddedcluster.rabbitmq.internal.topology.Policy;
import io.embeddedcluster.rabbitmq.internal.topology.RabbitRelease;
import io.embeddedcluster.rabbitmq.internal.wire.AmqpException;
import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import io.embeddedcluster.rabbitmq.internal.wire.Text;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/**
 * Reads policies and operator policies, and refuses the settings that RabbitMQ refuses.
 *
 * @spec https://www.rabbitmq.com/docs/policies Policies
 */
public final class Policies {

    /** The component of the parameters that are operator policies. */
    public static final String OPERATOR_COMPONENT = "operator_policy";

    /** A setting of a policy; {@code noun} stands for it in an error. */
    private record Setting(String noun, boolean isForOperators, Predicate<FieldValue> allows) {}

    private static final Predicate<FieldValue> TEXT = value -> value.asText().isPresent();
    private static final Predicate<FieldValue> LOCATOR = oneOf("client-local", "balanced", "random", "least-leaders");
    private static final Map<String, Setting> SETTINGS = Map.ofEntries(
            Map.entry("alternate-exchange", new Setting("alternate exchange name", false, TEXT)),
            Map.entry("consumer-timeout", new Setting("consumer timeout", false, atLeast(0))),
            Map.entry(
                    "dead-letter-exchange",
                    new Setting("dead letter exchange name", false, TEXT.and(Policies::isShort))),
            Map.entry(
                    "dead-letter-routing-key",
                    new Setting("dead letter routing key", false, TEXT.and(Policies::isShort))),
            Map.entry(
                    "dead-letter-strategy",
                    new Setting("dead letter strategy", false, oneOf("at-most-once", "at-least-once"))),
            Map.entry("delivery-limit", new Setting("delivery limit", true, atLeast(Long.MIN_VALUE))),
            Map.entry("expires", new Setting("queue expiry", true, atLeast(1))),
            Map.entry("max-in-memory-bytes", new Setting("maximum memory in bytes", true, atLeast(0))),
            Map.entry("max-in-memory-length", new Setting("maximum memory in bytes", true, atLeast(0))),
            Map.entry("max-length", new Setting("maximum length", true, atLeast(0))),
            Map.entry("max-length-bytes", new Setting("maximum length in bytes", true, atLeast(0))),
            Map.entry("message-ttl", new Setting("message TTL", true, atLeast(0))),
            Map.entry(
                    "overflow",
                    new Setting("overflow value", true, oneOf("drop-head", "reject-publish", "reject-publish-dlx"))),
            Map.entry("queue-leader-locator", new Setting("queue leader locator value", false, LOCATOR)),
            Map.entry("queue-master-locator", new Setting("master locator", true, LOCATOR.or(oneOf("min-masters")))),
            Map.entry("queue-mode", new Setting("queue-mode value", false, oneOf("default", "lazy"))),
            Map.entry(
                    "queue-version",
                    new Setting(
                            "queue-version value",
                            true,
                            atLeast(1).and(atLeast(3).negate()))),
            Map.entry("target-group-size", new Setting("qq target count value", true, atLeast(1))));
    /** Only RabbitMQ 3.13 has these settings. */
    private static final Map<String, Setting> OF_MIRRORS = Map.of(
            "ha-mode", new Setting("ha-mode value", true, oneOf("all", "exactly", "nodes")),
            "ha-params", new Setting("ha-params value", true, value -> true),
            "ha-sync-mode", new Setting("ha-sync-mode value", true, oneOf("manual", "automatic")),
            "ha-sync-batch-size", new Setting("ha-sync-batch-size value", false, atLeast(1)),
            "ha-promote-on-shutdown",
                    new Setting("ha-promote-on-shutdown value", false, oneOf("always", "when-synced")),
            "ha-promote-on-failure", new Setting("ha-promote-on-failure value", false, oneOf("always", "when-synced")));

    static final List<String> OF_STREAMS =
            List.of("max-age", "stream-max-segment-size-bytes", "stream-filter-size-bytes", "initial-cluster-size");
    private static final List<String> TARGETS =
            List.of("queues", "classic_queues", "quorum_queues", "exchanges", "all");

    private Policies() {}

    private static Predicate<FieldValue> atLeast(long least) {
        return value -> value.asWhole().stream().anyMatch(number -> number >= least);
    }

    private static Predicate<FieldValue> oneOf(String... words) {
        return value -> value.asText().filter(List.of(words)::contains).isPresent();
    }

    private static boolean isShort(FieldValue value) {
        return Text.bytes(value.shown()).length <= AmqpException.MOST_TEXT_BYTES;
    }

    /** {@return a policy or an operator policy} */
    public static Policy read(Fields fields, boolean isOfOperator, RabbitConfig config) {
        fields.require("pattern", "definition");
        String applyTo = fields.text("apply-to", "all");
        Table definition = fields.table("definition");
        if (applyTo.equals("streams") || OF_STREAMS.stream().anyMatch(definition.fields()::containsKey)) {
            throw InvalidInputException.lacking("streams, and this policy is for streams");
        } else if (!TARGETS.contains(applyTo)) {
            throw invalid(
                    "apply-to '" + applyTo
                            + "' unrecognised; should be one of: 'queues', 'classic_queues',  'quorum_queues', 'streams', 'exchanges', or 'all'");
        }
        check(definition, isOfOperator, config.release());
        if (definition.fields().containsKey("ha-mode") && !config.hasMirrors()) {
            throw InvalidInputException.lacking("mirrors that a split divides (expected: the config "
                    + RabbitConfig.PARTITION_HANDLING + "=" + RabbitConfig.PAUSE_MINORITY + ")");
        }
        try {
            return new Policy(
                    fields.text("name"),
                    isOfOperator,
                    Pattern.compile(fields.text("pattern")),
                    applyTo,
                    (int) fields.whole("priority", 0, Integer.MIN_VALUE, Integer.MAX_VALUE),
                    definition);
        } catch (PatternSyntaxException e) {
            throw Accounts.notRegular(e);
        }
    }

    /** {@return the operator policy that a parameter is} The other components belong to plugins and to limits. */
    public static Policy readParameter(Fields fields, RabbitConfig config) {
        String component = fields.text("component");
        if (!component.equals(OPERATOR_COMPONENT)) {
            throw InvalidInputException.lacking("component " + component + " (expected: " + OPERATOR_COMPONENT + ")");
        }
        fields.require("value");
        return read(fields.object("value").with("name", fields.text("name")), true, config);
    }

    private static void check(Table definition, boolean isOfOperator, RabbitRelease release) {
        if (definition.fields().isEmpty()) {
            throw invalid("no policy provided");
        }
        Map<String, FieldValue> unknown = new TreeMap<>();
        definition.fields().forEach((key, value) -> {
            Setting setting = release == RabbitRelease.V3_13 && OF_MIRRORS.containsKey(key)
                    ? OF_MIRRORS.get(key)
                    : SETTINGS.get(key);
            if (setting == null || (isOfOperator && !setting.isForOperators())) {
                unknown.put(key, value);
            } else if (!setting.allows().test(value)) {
                String complaint = " is not a valid " + setting.noun();
                throw invalid(key + ": " + Json.of(value) + complaint, erlang(value) + complaint);
            }
        });
        if (!unknown.isEmpty()) {
            throw invalid(
                    (isOfOperator ? "an operator policy" : "a policy") + " of RabbitMQ " + release.version()
                            + " without plugins cannot have " + String.join(" or ", unknown.keySet()),
                    unknown.entrySet().stream()
                            .map(each ->
                                    "{" + erlang(FieldValue.of(each.getKey())) + "," + erlang(each.getValue()) + "}")
                            .collect(Collectors.joining(",", "[", "] are not recognised policy settings")));
        }
        if (!new MirrorPolicy(definition).isValid()) {
            throw invalid(
                    "ha-mode and ha-params do not fit (expected: all without ha-params, exactly with a number, or nodes with a list of names)");
        }
    }

    private static String erlang(FieldValue value) {
        return value.asText().map(text -> "<<\"" + text + "\">>").orElseGet(value::shown);
    }

    private static InvalidInputException invalid(String complaint) {
        return invalid(complaint, complaint);
    }

    private static InvalidInputException invalid(String sentence, String complaint) {
        return new InvalidInputException(sentence, "Validation failed\n\n" + complaint + "\n");
    }
}
