package io.embeddedcluster.rabbitmq.internal.definitions;

import com.google.gson.JsonArray;
import io.embeddedcluster.rabbitmq.internal.channel.Broker;
import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.topology.Change;
import io.embeddedcluster.rabbitmq.internal.topology.Exchange;
import io.embeddedcluster.rabbitmq.internal.topology.ExchangeType;
import io.embeddedcluster.rabbitmq.internal.topology.Permission;
import io.embeddedcluster.rabbitmq.internal.topology.Policy;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A definitions file whose entries have the right form. A node can still refuse an entry, for example a binding without its queue.
 *
 * @spec https://www.rabbitmq.com/docs/definitions Schema definition export and import
 */
public final class Definitions {

    /** One list of a file. The function reads an entry, and returns the step that imports it. */
    private record Section(String name, boolean isOfVirtualHost, Function<Fields, Consumer<Import>> reader) {}

    private final List<Import.Step> steps = new ArrayList<>();

    /**
     * Reads a file.
     *
     * @param virtualHost gets all entries; empty if the file is for a whole cluster
     * @throws InvalidInputException if the file is broken; the message names the place
     */
    public Definitions(RabbitConfig config, Fields file, Optional<String> virtualHost) {
        Accounts.requireNoLimits(file, "virtual hosts");
        List<Section> sections = sections(config).stream()
                .filter(section -> section.isOfVirtualHost() || virtualHost.isEmpty())
                .toList();
        requireNoOtherLists(file, sections.stream().map(Section::name).toList());
        for (Section section : sections) {
            List<Fields> entries = file.objects(section.name());
            for (int index = 0; index < entries.size(); index++) {
                Fields entry = entries.get(index);
                String place = section.name() + "[" + index + "]"
                        + entry.get("name").map(name -> " " + name).orElse("");
                try {
                    steps.add(new Import.Step(
                            place,
                            section.reader()
                                    .apply(virtualHost
                                            .map(name -> entry.with("vhost", name))
                                            .orElse(entry))));
                } catch (InvalidInputException e) {
                    throw e.at(place);
                }
            }
        }
    }

    /** In the order of the import. */
    private static List<Section> sections(RabbitConfig config) {
        return List.of(
                new Section("users", false, entry -> change(new Change.PutUser(Accounts.user(entry)))),
                new Section("vhosts", false, Definitions::virtualHost),
                new Section("permissions", false, entry -> permission(Accounts.permission(entry, false))),
                new Section("topic_permissions", false, entry -> permission(Accounts.permission(entry, true))),
                new Section("global_parameters", false, entry -> change(Declarations.globalParameter(entry))),
                new Section(
                        "policies", true, entry -> policy(entry.text("vhost"), Policies.read(entry, false, config))),
                new Section(
                        "parameters",
                        true,
                        entry -> policy(entry.text("vhost"), Policies.readParameter(entry, config))),
                new Section("exchanges", true, entry -> exchange(entry, config)),
                new Section("queues", true, Definitions::queue),
                new Section("bindings", true, Definitions::binding));
    }

    /** The other fields of a file only describe it. */
    private static void requireNoOtherLists(Fields file, List<String> known) {
        file.json().asMap().forEach((name, value) -> {
            if (value instanceof JsonArray list && !list.isEmpty() && !known.contains(name)) {
                throw new InvalidInputException(
                        "RabbitMQ does not import the list " + name + " (expected: " + String.join(", ", known) + ")");
            }
        });
    }

    private static Consumer<Import> change(Change change) {
        return run -> run.change(List.of(change));
    }

    private static Consumer<Import> virtualHost(Fields entry) {
        String name = entry.shortText("name");
        Table metadata = Accounts.exportedMetadata(entry);
        return run -> run.putVirtualHost(name, metadata);
    }

    private static Consumer<Import> permission(Permission permission) {
        return run -> {
            run.requireUser(permission.user());
            run.changeIn(permission.virtualHost(), new Change.PutPermission(permission));
        };
    }

    private static Consumer<Import> policy(String virtualHost, Policy policy) {
        return run -> run.changeIn(virtualHost, new Change.PutPolicy(virtualHost, policy));
    }

    private static Consumer<Import> exchange(Fields entry, RabbitConfig config) {
        entry.require("type");
        ClientMethod.DeclareExchange method = Declarations.exchange(entry, true);
        if (method.type().equals(Exchange.DELAYED_TYPE)) {
            if (!config.hasDelayedPlugin()) {
                throw new InvalidInputException(
                        "type: " + method.type() + " (expected: the plugin " + RabbitConfig.DELAYED_PLUGIN + ")");
            }
        } else if (ExchangeType.of(method.type()).isEmpty()) {
            throw InvalidInputException.lacking(
                    "exchange type " + method.type() + " (expected: direct, fanout, topic or headers)");
        }
        Resource name = Resource.exchange(entry.text("vhost"), method.exchange());
        return run -> run.declare(name, method);
    }

    private static Consumer<Import> queue(Fields entry) {
        ClientMethod.DeclareQueue method = Declarations.queue(entry, true);
        Resource name = Resource.queue(entry.text("vhost"), method.queue());
        return run -> run.declare(name, method);
    }

    private static Consumer<Import> binding(Fields entry) {
        ClientMethod.Bind method = Declarations.binding(entry);
        String virtualHost = entry.text("vhost");
        return run -> run.send(virtualHost, method);
    }

    /**
     * Imports one entry after the other. As in RabbitMQ, the entries before a refused entry stay.
     *
     * @param user gets all rights in each new virtual host
     * @param whenEnded gets the error, if the node has refused an entry
     */
    public void importAt(Broker broker, String user, Consumer<Optional<InvalidInputException>> whenEnded) {
        new Import(broker, user, steps.iterator(), whenEnded).next();
    }
}
