package io.embeddedcluster.rabbitmq.internal.topology;

import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Everything that all nodes of a cluster must agree on, beside the messages. */
public final class Topology {

    private final Map<String, VirtualHost> virtualHosts = new TreeMap<>();
    private final Map<String, User> users = new TreeMap<>();
    private final Map<Long, QueueDefinition> queuesById = new LinkedHashMap<>();
    private final Set<Long> changedQueueIds = new LinkedHashSet<>();
    private Table globalParameters = Table.EMPTY;
    private boolean mayHaveLostAccess;

    /** {@return the virtual host with this name} */
    public Optional<VirtualHost> virtualHost(String name) {
        return Optional.ofNullable(virtualHosts.get(name));
    }

    /** {@return all virtual hosts, sorted by name} */
    public List<VirtualHost> virtualHosts() {
        return List.copyOf(virtualHosts.values());
    }

    /** {@return the user with this name} */
    public Optional<User> user(String name) {
        return Optional.ofNullable(users.get(name));
    }

    /** {@return all users, sorted by name} */
    public List<User> users() {
        return List.copyOf(users.values());
    }

    /** {@return the parameters of the cluster, such as {@code cluster_name}} */
    public Table globalParameters() {
        return globalParameters;
    }

    /** {@return the queue with this id} */
    public Optional<QueueDefinition> queue(long id) {
        return Optional.ofNullable(queuesById.get(id));
    }

    /** {@return the queue with this name} */
    public Optional<QueueDefinition> queue(Resource name) {
        return virtualHost(name.virtualHost()).flatMap(host -> host.queue(name.name()));
    }

    /** {@return how many queues all virtual hosts have} */
    public int queueCount() {
        return queuesById.size();
    }

    /** {@return the {@link RoutingCost} of the exchanges and bindings of all virtual hosts} */
    public long routingBytes() {
        return virtualHosts.values().stream()
                .mapToLong(VirtualHost::routingBytes)
                .sum();
    }

    /** {@return the queues of all virtual hosts} */
    public List<QueueDefinition> queues() {
        return List.copyOf(queuesById.values());
    }

    /** {@return the arguments of a queue together with its policies} */
    public Table effectiveArguments(QueueDefinition queue) {
        return virtualHost(queue.name().virtualHost())
                .map(host -> QueueArguments.merge(queue, host.effectivePolicy(queue)))
                .orElse(queue.arguments());
    }

    /** {@return how a queue is mirrored} An exclusive queue has no mirrors, and no policy with mirrors applies to a quorum queue. */
    public MirrorPolicy mirrorPolicy(QueueDefinition queue) {
        return new MirrorPolicy(virtualHost(queue.name().virtualHost())
                .filter(host -> queue.ownerId() == 0)
                .map(host -> host.effectivePolicy(queue))
                .orElse(Table.EMPTY));
    }

    /** {@return the ids of the queues that have come, moved or gone since the last call, or that may have another policy} */
    public List<Long> takeChangedQueueIds() {
        List<Long> ids = List.copyOf(changedQueueIds);
        changedQueueIds.clear();
        return ids;
    }

    /** {@return whether a user or a virtual host may have gone since the last call} */
    public boolean takeLossOfAccess() {
        boolean mayHave = mayHaveLostAccess;
        mayHaveLostAccess = false;
        return mayHave;
    }

    /** {@return the changes that make this topology from an empty one} */
    public List<Change> asChanges() {
        List<Change> changes = new ArrayList<>();
        users.values().forEach(user -> changes.add(new Change.PutUser(user)));
        globalParameters.fields().forEach((name, value) -> changes.add(new Change.SetGlobalParameter(name, value)));
        for (VirtualHost host : virtualHosts.values()) {
            changes.add(new Change.PutVirtualHost(host.name(), host.metadata()));
            host.permissions().forEach(permission -> changes.add(new Change.PutPermission(permission)));
            host.policies().forEach(policy -> changes.add(new Change.PutPolicy(host.name(), policy)));
            host.exchanges().forEach(exchange -> changes.add(new Change.AddExchange(exchange)));
            host.queues().forEach(queue -> changes.add(new Change.AddQueue(queue)));
            host.bindings().forEach(binding -> changes.add(new Change.AddBinding(binding)));
        }
        return changes;
    }

    /** Replaces everything by the result of these changes. */
    public void replace(List<Change> changes) {
        List.copyOf(virtualHosts.keySet()).forEach(this::removeVirtualHost);
        users.clear();
        globalParameters = Table.EMPTY;
        changes.forEach(change -> change.apply(this));
    }

    void putVirtualHost(String name, Table metadata) {
        virtualHosts.computeIfAbsent(name, VirtualHost::new).describe(metadata);
    }

    void removeVirtualHost(String name) {
        virtualHost(name)
                .ifPresent(host -> host.queues().forEach(queue -> {
                    queuesById.remove(queue.id());
                    changedQueueIds.add(queue.id());
                }));
        virtualHosts.remove(name);
        mayHaveLostAccess = true;
    }

    void setGlobalParameter(String name, FieldValue value) {
        globalParameters =
                value instanceof FieldValue.None ? globalParameters.without(name) : globalParameters.with(name, value);
    }

    void put(User user) {
        users.put(user.name(), user);
    }

    void removeUser(String name) {
        users.remove(name);
        mayHaveLostAccess = true;
        virtualHosts
                .values()
                .forEach(host ->
                        host.removePermissions(permission -> permission.user().equals(name)));
    }

    void add(QueueDefinition queue) {
        if (virtualHost(queue.name().virtualHost()).map(host -> host.add(queue)).orElse(false)) {
            queuesById.put(queue.id(), queue);
            changedQueueIds.add(queue.id());
        }
    }

    void move(QueueDefinition moved) {
        queuesById.put(moved.id(), moved);
        virtualHost(moved.name().virtualHost()).ifPresent(host -> host.replace(moved));
        changedQueueIds.add(moved.id());
    }

    void removeQueue(long id) {
        QueueDefinition queue = queuesById.remove(id);
        if (queue != null) {
            virtualHost(queue.name().virtualHost()).ifPresent(host -> host.remove(queue.name()));
            changedQueueIds.add(id);
        }
    }

    void changePolicies(String virtualHost, Consumer<VirtualHost> change) {
        virtualHost(virtualHost).ifPresent(host -> {
            change.accept(host);
            host.queues().forEach(queue -> changedQueueIds.add(queue.id()));
        });
    }
}
