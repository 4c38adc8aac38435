package io.embeddedcluster.rabbitmq.internal.channel;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.topology.Binding;
import io.embeddedcluster.rabbitmq.internal.topology.Change;
import io.embeddedcluster.rabbitmq.internal.topology.Equivalence;
import io.embeddedcluster.rabbitmq.internal.topology.Exchange;
import io.embeddedcluster.rabbitmq.internal.topology.ExchangeType;
import io.embeddedcluster.rabbitmq.internal.topology.Permission;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import io.embeddedcluster.rabbitmq.internal.topology.Router;
import io.embeddedcluster.rabbitmq.internal.topology.RoutingCost;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.ReplyCode;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import io.embeddedcluster.rabbitmq.internal.wire.Text;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Declares and deletes exchanges, and adds and removes bindings.
 *
 * @spec https://www.rabbitmq.com/docs/exchanges Exchanges
 */
final class ExchangeMethods {

    private static final List<String> MATCH_MODES = List.of("all", "any", "all-with-x", "any-with-x");

    /**
     * The share of the heap that the exchanges and bindings of a cluster may fill. On each node, an exchange or binding counts as 600 bytes
     * plus six times the size of its names and arguments. Each argument and each word of a binding key adds 200 bytes. So three nodes in a
     * heap of 512 MB hold about 40,000 short bindings. Beyond the limit, a node refuses a new exchange or binding.
     */
    @Limit("RabbitMQ")
    private static final int ROUTING_PERCENT = 25;

    private final Channel channel;
    private final Guard guard;

    ExchangeMethods(Channel channel) {
        this.channel = channel;
        this.guard = channel.guard;
    }

    void declare(Turn turn, ClientMethod.DeclareExchange method) {
        Resource name = guard.exchange(Guard.strip(method.exchange()));
        if (method.isPassive()) {
            Guard.requireNotDefault(name);
            guard.requireVisible(name);
            existing(name);
            turn.reply(ServerMethod.Fixed.EXCHANGE_DECLARE_OK);
            return;
        }
        boolean isDelayed = method.type().equals(Exchange.DELAYED_TYPE)
                && guard.node().config().hasDelayedPlugin();
        if (!isDelayed) {
            type(method.type());
        }
        Guard.requireNotDefault(name);
        guard.require(Permission.Access.CONFIGURE, name);
        if (!guard.host().has(name)) {
            Guard.requireFreeName(name);
            guard.requireForwarding(name, method.arguments(), Exchange.ALTERNATE);
            Exchange added = new Exchange(
                    name,
                    type(isDelayed ? delayedType(method.arguments()) : method.type()),
                    isDelayed,
                    method.isDurable(),
                    method.isAutoDelete(),
                    method.isInternal(),
                    method.arguments());
            requireRoom(RoutingCost.of(added), "declare " + name);
            turn.change(
                    new Change.AddExchange(added),
                    () -> "failed to declare " + name + " because the operation timed out",
                    turn::retry);
            return;
        }
        Exchange exchange = existing(name);
        Equivalence equivalence = new Equivalence(name);
        equivalence.require("type", method.type(), exchange.typeWord());
        equivalence.require("durable", method.isDurable(), exchange.isDurable());
        equivalence.require("auto_delete", method.isAutoDelete(), exchange.isAutoDelete());
        equivalence.require("internal", method.isInternal(), exchange.isInternal());
        equivalence.requireArguments(List.of(Exchange.ALTERNATE), method.arguments(), exchange.arguments());
        turn.reply(ServerMethod.Fixed.EXCHANGE_DECLARE_OK);
    }

    /** The action comes last, because a client gets only the first 255 bytes of an error. */
    private void requireRoom(long bytes, String action) {
        long mostBytes = HeapShare.percent(ROUTING_PERCENT);
        NodeParts node = guard.node();
        if ((node.topology().routingBytes() + bytes) * node.setup().nodeCount() > mostBytes) {
            throw ReplyCode.PRECONDITION_FAILED.because("more than " + (mostBytes >> 20)
                    + " MiB of exchanges and bindings would fill the heap of the test (expected: fewer of them, fewer nodes, or a larger -Xmx): cannot "
                    + action);
        }
    }

    // Reference rabbitmq#answers: an exchange of the type `x-local-random` | is declared | gets 406
    // Reference rabbitmq#answers: an exchange type that does not exist | the error text calls the type `invalid` if the
    // name happens to be an existing Erlang atom, and otherwise `unknown` | the text always says `unknown`
    private static ExchangeType type(String word) {
        return ExchangeType.of(word)
                .orElseThrow(() -> ReplyCode.PRECONDITION_FAILED.because("unknown exchange type '" + word + "'"));
    }

    private static String delayedType(Table arguments) {
        return arguments
                .text("x-delayed-type")
                .filter(word -> !word.equals(Exchange.DELAYED_TYPE))
                .orElseThrow(() -> ReplyCode.PRECONDITION_FAILED.because(
                        "Invalid argument, 'x-delayed-type' must be an existing exchange type"));
    }

    private Exchange existing(Resource name) {
        return guard.host().exchange(name.name()).orElseThrow(name::notFound);
    }

    void delete(Turn turn, ClientMethod.DeleteExchange method) {
        Resource name = guard.exchange(Guard.strip(method.exchange()));
        Guard.requireNotDefault(name);
        if (name.name().startsWith("amq.")) {
            throw ReplyCode.ACCESS_REFUSED.because("deletion of system " + name + " not allowed");
        }
        guard.require(Permission.Access.CONFIGURE, name);
        turn.change(
                new Change.RemoveExchange(name, method.ifUnused()),
                () -> "failed to delete " + name + " due to a timeout",
                () -> {
                    if (method.ifUnused() && guard.host().isSource(name.name())) {
                        throw ReplyCode.PRECONDITION_FAILED.because(name + " in use");
                    }
                    turn.reply(ServerMethod.Fixed.EXCHANGE_DELETE_OK);
                });
    }

    void bind(Turn turn, ClientMethod.Bind method) {
        String given =
                method.isOfQueue() ? channel.queues.named(method.destination()).name() : method.destination();
        Resource destination = new Resource(method.isOfQueue(), guard.login().virtualHost(), Guard.strip(given));
        Resource source = guard.exchange(Guard.strip(method.source()));
        String key = method.isOfQueue()
                        && method.destination().isEmpty()
                        && method.key().isEmpty()
                ? given
                : method.key();
        guard.require(Permission.Access.WRITE, destination);
        Guard.requireNotDefault(destination);
        Guard.requireNotDefault(source);
        guard.require(Permission.Access.READ, source);
        guard.host()
                .exchange(source.name())
                .ifPresent(exchange -> guard.requireTopic(Permission.Access.READ, exchange, key));
        Binding binding = new Binding(source.name(), destination, key, method.arguments());
        if (method.adds()) {
            add(turn, binding, existing(source));
        } else {
            remove(turn, binding);
        }
    }

    private void add(Turn turn, Binding binding, Exchange source) {
        Resource destination = binding.destination();
        if (!guard.host().has(destination)) {
            throw destination.notFound();
        }
        if (source.type() == ExchangeType.HEADERS) {
            binding.arguments().get(Router.MATCH).ifPresent(ExchangeMethods::checkMatchMode);
        }
        if (destination.isQueue()) {
            guard.usable(destination);
        }
        if (!guard.host().has(binding)) {
            requireRoom(RoutingCost.of(binding), "bind " + destination);
        }
        // observed: 4.2.5 needs a majority even for a binding that exists
        turn.change(new Change.AddBinding(binding), () -> "Could not add binding due to timeout", () -> {
            if (guard.host().has(binding)) {
                turn.reply(
                        destination.isQueue() ? ServerMethod.Fixed.QUEUE_BIND_OK : ServerMethod.Fixed.EXCHANGE_BIND_OK);
            } else {
                turn.retry();
            }
        });
    }

    private static void checkMatchMode(FieldValue mode) {
        if (mode.asText().isEmpty()) {
            throw ReplyCode.PRECONDITION_FAILED.because("Invalid x-match field type " + mode.typeName() + " (value "
                    + mode.shown() + "); expected longstr");
        }
        if (!MATCH_MODES.contains(mode.shown())) {
            throw ReplyCode.PRECONDITION_FAILED.because(
                    "Invalid x-match field value " + Text.erlang(ByteBuffer.wrap(Text.bytes(mode.shown())))
                            + "; expected all, any, all-with-x, or any-with-x");
        }
    }

    private void remove(Turn turn, Binding binding) {
        Resource destination = binding.destination();
        if (destination.isQueue() && guard.host().has(binding)) {
            guard.usable(destination);
        }
        turn.change(
                new Change.RemoveBinding(binding),
                () -> "Could not remove binding due to timeout",
                () -> turn.reply(
                        destination.isQueue()
                                ? ServerMethod.Fixed.QUEUE_UNBIND_OK
                                : ServerMethod.Fixed.EXCHANGE_UNBIND_OK));
    }
}
