package io.embeddedcluster.rabbitmq.internal.topology;

import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the queues of one message. A queue gets one copy, however many bindings lead to it.
 *
 * @spec https://www.rabbitmq.com/docs/exchanges Exchanges
 */
public final class Router {

    /** The argument of a binding that says whether all headers must match. */
    public static final String MATCH = "x-match";

    private static final long MILLIS_OF_A_SECOND = 1_000;

    /** The longest time of a timer in Erlang. The plugin routes a message with a longer delay at once. */
    private static final long MOST_DELAY_MILLIS = 0xFFFF_FFFFL;

    /** The queues that get a message now, and the exchanges that keep a copy until its delay has ended. */
    public record Route(List<QueueDefinition> queues, List<Exchange> delaying) {

        /** The route of a message that goes nowhere. */
        public static final Route NONE = new Route(List.of(), List.of());
    }

    private final VirtualHost host;
    private final List<String> keys;
    private final Table headers;
    private final Map<String, QueueDefinition> queues = new LinkedHashMap<>();
    private final List<Exchange> delaying = new ArrayList<>();
    private final Set<String> seenExchanges = new LinkedHashSet<>();
    private final Deque<Exchange> waiting = new ArrayDeque<>(2);

    private Router(VirtualHost host, List<String> keys, Table headers) {
        this.host = host;
        this.keys = keys;
        this.headers = headers;
    }

    /**
     * Returns the route of a message.
     *
     * @param keys the routing key, and the keys of the headers {@code CC} and {@code BCC}
     */
    public static Route route(VirtualHost host, String exchange, List<String> keys, Table headers) {
        Router router = new Router(host, keys, headers);
        if (exchange.isEmpty()) {
            keys.forEach(router::reachQueue);
        } else {
            router.reachExchange(exchange);
        }
        while (!router.waiting.isEmpty()) {
            router.leave(router.waiting.removeFirst());
        }
        return new Route(List.copyOf(router.queues.values()), router.delaying);
    }

    /** {@return the route of a message if its exchange had no bindings} */
    public static Route routeWithoutBindings(VirtualHost host, String exchange, List<String> keys, Table headers) {
        return host.exchange(exchange)
                .flatMap(known -> alternateOf(host, known))
                .filter(other -> !other.isEmpty())
                .map(other -> route(host, other, keys, headers))
                .orElse(Route.NONE);
    }

    /** {@return the exchange that gets the messages for which an exchange has no binding} */
    public static Optional<String> alternateOf(VirtualHost host, Exchange exchange) {
        return exchange.arguments()
                .text(Exchange.ALTERNATE)
                .or(() -> host.policyOf(exchange)
                        .flatMap(policy -> policy.definition().text(Exchange.ALTERNATE)));
    }

    /** As an alternate exchange, the default exchange has no bindings. */
    private void reachExchange(String name) {
        if (seenExchanges.add(name)) {
            host.exchange(name).ifPresent(waiting::add);
        }
    }

    private void reachQueue(String name) {
        host.queue(name).ifPresent(queue -> queues.put(name, queue));
    }

    /** A delayed message has no binding for now, so the alternate exchange gets it at once. */
    private void leave(Exchange exchange) {
        long delayMillis = exchange.isDelayed() ? Exchange.delayMillis(headers).orElse(0) : 0;
        boolean delays = delayMillis > 0 && delayMillis <= MOST_DELAY_MILLIS;
        if (delays) {
            delaying.add(exchange);
        }
        List<Binding> matching = delays ? List.of() : matching(exchange);
        for (Binding binding : matching) {
            if (binding.destination().isQueue()) {
                reachQueue(binding.destination().name());
            } else {
                reachExchange(binding.destination().name());
            }
        }
        if (matching.isEmpty()) {
            alternateOf(host, exchange).ifPresent(this::reachExchange);
        }
    }

    private List<Binding> matching(Exchange exchange) {
        Map<String, Set<Binding>> byKey = host.bindingsOf(exchange.name().name());
        List<Binding> matching = new ArrayList<>();
        switch (exchange.type()) {
            case DIRECT -> keys.forEach(key -> matching.addAll(byKey.getOrDefault(key, Set.of())));
            case FANOUT -> byKey.values().forEach(matching::addAll);
            case TOPIC ->
                keys.stream()
                        .flatMap(key -> host.patternsOf(exchange.name().name(), key).stream())
                        .forEach(pattern -> matching.addAll(byKey.getOrDefault(pattern, Set.of())));
            case HEADERS ->
                byKey.values().stream()
                        .flatMap(Set::stream)
                        .filter(binding -> matchesHeaders(binding.arguments()))
                        .forEach(matching::add);
        }
        return matching;
    }

    private boolean matchesHeaders(Table arguments) {
        String mode = arguments.text(MATCH).orElse("all");
        List<Boolean> results = arguments.fields().entrySet().stream()
                .filter(field -> mode.endsWith("-with-x")
                        ? !field.getKey().equals(MATCH)
                        : !field.getKey().startsWith("x-"))
                .map(field -> headers.get(field.getKey())
                        .filter(value -> field.getValue() instanceof FieldValue.None
                                || number(field.getValue(), 1).isEquivalentTo(number(value, MILLIS_OF_A_SECOND)))
                        .isPresent())
                .toList();
        return mode.startsWith("all") ? !results.contains(false) : results.contains(true);
    }

    /** RabbitMQ compares a time as a number: the seconds in a binding, but the milliseconds in a message. */
    private static FieldValue number(FieldValue value, long unitsOfASecond) {
        return value instanceof FieldValue.Timestamp time ? FieldValue.of(time.seconds() * unitsOfASecond) : value;
    }
}
