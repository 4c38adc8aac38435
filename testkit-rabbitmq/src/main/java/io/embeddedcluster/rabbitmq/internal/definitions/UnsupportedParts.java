package io.embeddedcluster.rabbitmq.internal.definitions;

import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.topology.Exchange;
import io.embeddedcluster.rabbitmq.internal.topology.MirrorPolicy;
import io.embeddedcluster.rabbitmq.internal.topology.QueueArguments;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Removes the parts of a definitions file that the nodes lack. A mistake stays in the file, so the import still refuses it. */
public final class UnsupportedParts {

    private final Fields file;
    private final RabbitConfig config;
    private final Consumer<String> skipped;
    private final Set<Resource> removed = new LinkedHashSet<>();

    private UnsupportedParts(Fields file, RabbitConfig config, Consumer<String> skipped) {
        this.file = file;
        this.config = config;
        this.skipped = skipped;
    }

    /**
     * Returns the rest of a file.
     *
     * @param skipped gets the name of each removed part
     * @throws IllegalArgumentException if the file is broken
     */
    public static String removeFrom(String json, RabbitConfig config, Consumer<String> skipped) {
        try {
            Fields file = Fields.parse(json);
            new UnsupportedParts(file, config, skipped).removeAll();
            return file.json().toString();
        } catch (InvalidInputException broken) {
            throw new IllegalArgumentException("definitions: " + broken.sentence(), broken);
        }
    }

    /** {@return whether the refusal of a file can come from a part that the nodes lack, and not from a mistake} */
    public static boolean canExplain(String json, RabbitConfig config) {
        List<String> parts = new ArrayList<>();
        try {
            Fields file = Fields.parse(json);
            new UnsupportedParts(file, config, parts::add).removeAll();
            return !parts.isEmpty()
                    || file.objects("queues").stream()
                            .flatMap(queue -> queue.object("arguments").json().keySet().stream())
                            .anyMatch(QueueArguments.LACKING::contains);
        } catch (InvalidInputException broken) {
            return false;
        }
    }

    private void removeAll() {
        removeLimits(file, "the virtual host");
        file.objects("users").forEach(user -> removeLimits(user, "user '" + user.text("name") + "'"));
        file.objects("vhosts").forEach(this::trimVirtualHost);
        retain("policies", entry -> keepsPolicy(entry, name("policy", entry)));
        retain("parameters", this::keepsParameter);
        retain("exchanges", this::keepsExchange);
        retain("queues", this::keepsQueue);
        retain("bindings", this::keepsBinding);
    }

    private void retain(String list, Predicate<Fields> keeps) {
        Json.add(
                file.json(),
                list,
                file.objects(list).stream().filter(keeps).map(Fields::json).toList());
    }

    private static String name(String kind, Fields entry) {
        return kind + " '" + entry.text("name", "") + "' in vhost '" + entry.text("vhost", "") + "'";
    }

    private void removeField(Fields entry, String field, String owner) {
        entry.json().remove(field);
        skipped.accept(field + " of " + owner);
    }

    private void removeLimits(Fields entry, String owner) {
        if (Accounts.hasLimits(entry)) {
            removeField(entry, "limits", owner);
        }
    }

    private void trimVirtualHost(Fields entry) {
        String owner = "vhost '" + entry.text("name") + "'";
        removeLimits(entry, owner);
        if (entry.flag("tracing", false)) {
            removeField(entry, "tracing", owner);
        }
    }

    /** A policy keeps its other settings, if it has any. */
    private boolean keepsPolicy(Fields policy, String name) {
        Fields definition = policy.object("definition");
        List<String> lacking = definition.json().keySet().stream()
                .filter(key -> (key.startsWith(MirrorPolicy.PREFIX) && !config.hasMirrors())
                        || key.startsWith("federation-")
                        || Policies.OF_STREAMS.contains(key))
                .toList();
        if (policy.text("apply-to", "").equals("streams")
                || (!lacking.isEmpty() && lacking.size() == definition.json().size())) {
            skipped.accept(name);
            return false;
        }
        lacking.forEach(key -> removeField(definition, key, name));
        return true;
    }

    private boolean keepsParameter(Fields entry) {
        String component = entry.text("component");
        if (component.equals(Policies.OPERATOR_COMPONENT)) {
            return keepsPolicy(entry.object("value"), name(component, entry));
        }
        skipped.accept(name(component, entry));
        return false;
    }

    /** The type of a plugin begins with {@code x-}. */
    private boolean keepsExchange(Fields entry) {
        String type = entry.text("type", "");
        if (type.startsWith("x-") && !(config.hasDelayedPlugin() && type.equals(Exchange.DELAYED_TYPE))) {
            removed.add(Resource.exchange(entry.text("vhost"), entry.text("name")));
            skipped.accept(name(type + " exchange", entry));
            return false;
        }
        return true;
    }

    private boolean keepsQueue(Fields entry) {
        if (Declarations.isStream(entry.text("type", ""))
                || Declarations.isStream(entry.object("arguments").text(QueueArguments.TYPE, ""))) {
            removed.add(Resource.queue(entry.text("vhost"), entry.text("name")));
            skipped.accept(name("stream", entry));
            return false;
        }
        return true;
    }

    private boolean keepsBinding(Fields entry) {
        String virtualHost = entry.text("vhost", "");
        Resource source = Resource.exchange(virtualHost, entry.text("source", ""));
        Resource destination = new Resource(
                entry.text("destination_type", "").equals("queue"), virtualHost, entry.text("destination", ""));
        if (removed.contains(source) || removed.contains(destination)) {
            skipped.accept("binding from '" + source.name() + "' to " + destination);
            return false;
        }
        return true;
    }
}
