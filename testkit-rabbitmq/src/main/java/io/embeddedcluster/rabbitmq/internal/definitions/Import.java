package io.embeddedcluster.rabbitmq.internal.definitions;

import io.embeddedcluster.rabbitmq.internal.channel.Broker;
import io.embeddedcluster.rabbitmq.internal.channel.DirectClient;
import io.embeddedcluster.rabbitmq.internal.channel.Request;
import io.embeddedcluster.rabbitmq.internal.topology.Change;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import io.embeddedcluster.rabbitmq.internal.topology.VirtualHost;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** One import of a file at one node. Each step ends with a call that goes on to the next step. */
final class Import {

    /** The import of one entry, which has this place in its file. */
    record Step(String place, Consumer<Import> action) {}

    private final Broker broker;
    private final String user;
    private final Iterator<Step> steps;
    private final Consumer<Optional<InvalidInputException>> whenEnded;
    private String place = "";

    Import(Broker broker, String user, Iterator<Step> steps, Consumer<Optional<InvalidInputException>> whenEnded) {
        this.broker = broker;
        this.user = user;
        this.steps = steps;
        this.whenEnded = whenEnded;
    }

    void next() {
        if (!steps.hasNext()) {
            whenEnded.accept(Optional.empty());
            return;
        }
        Step step = steps.next();
        place = step.place();
        try {
            step.action().accept(this);
        } catch (InvalidInputException error) {
            fail(error);
        }
    }

    private void fail(InvalidInputException error) {
        whenEnded.accept(Optional.of(error.at(place)));
    }

    void requireUser(String name) {
        if (broker.node().topology().user(name).isEmpty()) {
            throw new InvalidInputException("there is no user '" + name + "' (expected: an entry in users)");
        }
    }

    private VirtualHost existing(String virtualHost) {
        return broker.node()
                .topology()
                .virtualHost(virtualHost)
                .orElseThrow(() -> new InvalidInputException(
                        "there is no vhost '" + virtualHost + "' (expected: an entry in vhosts)"));
    }

    void change(List<Change> changes) {
        broker.node().metadata().submit(changes, this::next);
    }

    void changeIn(String virtualHost, Change change) {
        existing(virtualHost);
        change(List.of(change));
    }

    void putVirtualHost(String name, Table metadata) {
        change(Accounts.putVirtualHost(broker.node().topology(), name, metadata, user));
    }

    /** RabbitMQ keeps a queue or an exchange that exists, and skips the names that a server has chosen. */
    void declare(Resource name, ClientMethod method) {
        if (existing(name.virtualHost()).has(name) || name.name().startsWith("amq.")) {
            broker.node().host().execute(this::next);
        } else {
            send(name.virtualHost(), method);
        }
    }

    void send(String virtualHost, ClientMethod method) {
        DirectClient client =
                new DirectClient(broker, user, existing(virtualHost).name(), true);
        client.send(new Request(method), answer -> {
            client.close();
            if (answer instanceof ServerMethod.Close refusal) {
                fail(new InvalidInputException(refusal.error().detail()));
            } else {
                next();
            }
        });
    }
}
