package io.embeddedcluster.rabbitmq.internal.topology;

import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The exchanges, queues, bindings, policies and permissions of one virtual host. */
public final class VirtualHost {

    /** The name of the usual virtual host. */
    public static final String ROOT = "/";

    private final String name;
    private final Map<String, Exchange> exchanges = new TreeMap<>();
    private final Map<String, QueueDefinition> queues = new TreeMap<>();

    /** By their source, and then by their key. No inner collection is empty. */
    private final Map<String, Map<String, Set<Binding>>> bindings = new LinkedHashMap<>();

    /** The same bindings by their destination. No set is empty. */
    private final Map<Resource, Set<Binding>> byDestination = new LinkedHashMap<>();

    /** The keys of the bindings of each topic exchange. */
    private final Map<String, TopicPatterns> patterns = new LinkedHashMap<>();

    private final Set<Policy> policies =
            new TreeSet<>(Comparator.comparing(Policy::name).thenComparing(Policy::isOfOperator));
    private final List<Permission> permissions = new ArrayList<>();
    private Table metadata = Table.EMPTY;
    private long routingBytes;

    VirtualHost(String name) {
        this.name = name;
        addStandard("", ExchangeType.DIRECT);
        addStandard("amq.match", ExchangeType.HEADERS);
        addStandard("amq.rabbitmq.trace", ExchangeType.TOPIC);
        Arrays.stream(ExchangeType.values()).forEach(type -> addStandard("amq." + type.word(), type));
        if (name.equals(ROOT)) {
            addStandard("amq.rabbitmq.log", ExchangeType.TOPIC);
        }
    }

    private void addStandard(String exchange, ExchangeType type) {
        add(new Exchange(
                Resource.exchange(name, exchange),
                type,
                false,
                true,
                false,
                exchange.startsWith("amq.rabbitmq."),
                Table.EMPTY));
    }

    /** {@return the name} */
    public String name() {
        return name;
    }

    /** {@return {@code description}, {@code tags}, {@code default_queue_type} and {@code protected_from_deletion}, as far as they are set} */
    public Table metadata() {
        return metadata;
    }

    /** {@return the exchange with this name} */
    public Optional<Exchange> exchange(String exchange) {
        return Optional.ofNullable(exchanges.get(exchange));
    }

    /** {@return the queue with this name} */
    public Optional<QueueDefinition> queue(String queue) {
        return Optional.ofNullable(queues.get(queue));
    }

    /** {@return whether the queue or the exchange exists} */
    public boolean has(Resource resource) {
        return (resource.isQueue() ? queues : exchanges).containsKey(resource.name());
    }

    /** {@return all exchanges, sorted by name} */
    public List<Exchange> exchanges() {
        return List.copyOf(exchanges.values());
    }

    /** {@return all queues, sorted by name} */
    public List<QueueDefinition> queues() {
        return List.copyOf(queues.values());
    }

    /** {@return all bindings, except the bindings of the default exchange} */
    public List<Binding> bindings() {
        return bindings.values().stream()
                .flatMap(byKey -> byKey.values().stream())
                .flatMap(Set::stream)
                .toList();
    }

    /** {@return the bindings of one source, by their keys} */
    Map<String, Set<Binding>> bindingsOf(String source) {
        return bindings.getOrDefault(source, Map.of());
    }

    /** {@return the binding keys of a topic exchange that match a routing key} */
    List<String> patternsOf(String source, String key) {
        TopicPatterns known = patterns.get(source);
        return known == null ? List.of() : known.matching(key);
    }

    /** {@return whether this binding exists} */
    public boolean has(Binding binding) {
        return bindingsOf(binding.source())
                .getOrDefault(binding.key(), Set.of())
                .contains(binding);
    }

    /** {@return whether an exchange is the source of a binding} */
    public boolean isSource(String exchange) {
        return bindings.containsKey(exchange);
    }

    /** {@return the {@link RoutingCost} of all exchanges and bindings} */
    long routingBytes() {
        return routingBytes;
    }

    /** {@return all policies and operator policies, sorted by name} */
    public List<Policy> policies() {
        return List.copyOf(policies);
    }

    /** {@return the one policy, or the one operator policy, that applies to a queue} */
    public Optional<Policy> policyOf(QueueDefinition queue, boolean isOfOperator) {
        return highest(policy -> policy.isOfOperator() == isOfOperator && policy.appliesTo(queue));
    }

    /** {@return the settings that a queue gets from its policy and its operator policy} */
    public Table effectivePolicy(QueueDefinition queue) {
        Table settings = policyOf(queue, false).map(Policy::definition).orElse(Table.EMPTY);
        return policyOf(queue, true)
                .map(operator -> operator.restrict(settings))
                .orElse(settings);
    }

    /** {@return the one policy that applies to an exchange} */
    public Optional<Policy> policyOf(Exchange exchange) {
        return highest(policy -> !policy.isOfOperator() && policy.appliesTo(exchange));
    }

    private Optional<Policy> highest(Predicate<Policy> applies) {
        return policies.stream().filter(applies).max(Comparator.comparingInt(Policy::priority));
    }

    /** {@return the permissions of all users, with the permissions for topics} */
    public List<Permission> permissions() {
        return List.copyOf(permissions);
    }

    /** {@return the permission of a user for this virtual host, or for the routing keys of one of its exchanges} */
    public Optional<Permission> permission(String user, Optional<String> topicExchange) {
        for (Permission permission : permissions) {
            if (permission.isFor(user, topicExchange)) {
                return Optional.of(permission);
            }
        }
        return Optional.empty();
    }

    void describe(Table other) {
        metadata = other;
    }

    void add(Exchange exchange) {
        if (exchanges.putIfAbsent(exchange.name().name(), exchange) == null) {
            routingBytes += RoutingCost.of(exchange);
        }
    }

    /** {@return whether the name was free} */
    boolean add(QueueDefinition queue) {
        return queues.putIfAbsent(queue.name().name(), queue) == null;
    }

    void replace(QueueDefinition queue) {
        queues.replace(queue.name().name(), queue);
    }

    void add(Binding binding) {
        Exchange source = exchanges.get(binding.source());
        if (source != null && has(binding.destination()) && !has(binding)) {
            routingBytes += RoutingCost.of(binding);
            bindings.computeIfAbsent(binding.source(), _ -> new LinkedHashMap<>())
                    .computeIfAbsent(binding.key(), key -> new LinkedHashSet<>())
                    .add(binding);
            byDestination
                    .computeIfAbsent(binding.destination(), _ -> new LinkedHashSet<>())
                    .add(binding);
            if (source.type() == ExchangeType.TOPIC) {
                patterns.computeIfAbsent(binding.source(), _ -> new TopicPatterns())
                        .add(binding.key());
            }
        }
    }

    /** An auto-delete exchange goes with its last binding. */
    void remove(Binding binding) {
        if (!has(binding)) {
            return;
        }
        routingBytes -= RoutingCost.of(binding);
        Map<String, Set<Binding>> byKey = bindingsOf(binding.source());
        removeFrom(byKey, binding.key(), binding);
        removeFrom(byDestination, binding.destination(), binding);
        if (!byKey.containsKey(binding.key())) {
            Optional.ofNullable(patterns.get(binding.source())).ifPresent(known -> known.remove(binding.key()));
        }
        if (byKey.isEmpty()) {
            bindings.remove(binding.source());
            patterns.remove(binding.source());
            exchange(binding.source()).filter(Exchange::isAutoDelete).ifPresent(exchange -> remove(exchange.name()));
        }
    }

    private static <K> void removeFrom(Map<K, Set<Binding>> sets, K key, Binding binding) {
        sets.computeIfPresent(key, (_, some) -> some.remove(binding) && some.isEmpty() ? null : some);
    }

    /** Removes a queue or an exchange with its bindings. */
    void remove(Resource resource) {
        if (resource.isQueue()) {
            queues.remove(resource.name());
        } else {
            Exchange removed = exchanges.remove(resource.name());
            routingBytes -= removed == null ? 0 : RoutingCost.of(removed);
            bindingsOf(resource.name()).values().stream()
                    .flatMap(Set::stream)
                    .toList()
                    .forEach(this::remove);
        }
        List.copyOf(byDestination.getOrDefault(resource, Set.of())).forEach(this::remove);
    }

    void put(Policy policy) {
        remove(policy);
        policies.add(policy);
    }

    void remove(Policy policy) {
        policies.remove(policy);
    }

    void put(Permission permission) {
        removePermissions(old -> old.isFor(permission.user(), permission.topicExchange()));
        permissions.add(permission);
    }

    void removePermissions(Predicate<Permission> which) {
        permissions.removeIf(which);
    }
}
