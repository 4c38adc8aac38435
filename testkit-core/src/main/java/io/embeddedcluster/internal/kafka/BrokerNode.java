package io.embeddedcluster.internal.kafka;

import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.judge.promise.TopicDeletionAsked;
import io.embeddedcluster.internal.kafka.acl.AclStore;
import io.embeddedcluster.internal.kafka.acl.Authorizer;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.DynamicBrokerConfig;
import io.embeddedcluster.internal.kafka.controller.ConfigAlterer;
import io.embeddedcluster.internal.kafka.controller.Controller;
import io.embeddedcluster.internal.kafka.controller.TopicAdmin;
import io.embeddedcluster.internal.kafka.controller.TopicAlterer;
import io.embeddedcluster.internal.kafka.controller.TopicAutoCreator;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupSettings;
import io.embeddedcluster.internal.kafka.coordinator.group.GroupShard;
import io.embeddedcluster.internal.kafka.coordinator.group.share.ShareGroups;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.ShareStateClient;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.ShareStateShard;
import io.embeddedcluster.internal.kafka.coordinator.streams.StreamsGroups;
import io.embeddedcluster.internal.kafka.coordinator.transaction.MarkerSender;
import io.embeddedcluster.internal.kafka.coordinator.transaction.TransactionSettings;
import io.embeddedcluster.internal.kafka.coordinator.transaction.TransactionShard;
import io.embeddedcluster.internal.kafka.coordinator.transaction.TransactionVerifier;
import io.embeddedcluster.internal.kafka.handler.clients.ClientHandlers;
import io.embeddedcluster.internal.kafka.handler.clients.ReceivedMetrics;
import io.embeddedcluster.internal.kafka.handler.configs.ConfigHandlers;
import io.embeddedcluster.internal.kafka.handler.forwarding.ControllerForwarding;
import io.embeddedcluster.internal.kafka.handler.forwarding.ControllerRoute;
import io.embeddedcluster.internal.kafka.handler.groups.GroupHandlers;
import io.embeddedcluster.internal.kafka.handler.login.LoginHandlers;
import io.embeddedcluster.internal.kafka.handler.metadata.MetadataHandlers;
import io.embeddedcluster.internal.kafka.handler.partitions.PartitionHandlers;
import io.embeddedcluster.internal.kafka.handler.records.RecordHandlers;
import io.embeddedcluster.internal.kafka.handler.sharegroups.ShareGroupHandlers;
import io.embeddedcluster.internal.kafka.handler.shares.ShareHandlers;
import io.embeddedcluster.internal.kafka.handler.streams.StreamsHandlers;
import io.embeddedcluster.internal.kafka.handler.topics.TopicHandlers;
import io.embeddedcluster.internal.kafka.handler.transactions.TransactionHandlers;
import io.embeddedcluster.internal.kafka.login.PrincipalRules;
import io.embeddedcluster.internal.kafka.login.ScramStore;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.ShownMetadata;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.peer.LeaderRequests;
import io.embeddedcluster.internal.kafka.peer.Peers;
import io.embeddedcluster.internal.kafka.quota.QuotaAccounts;
import io.embeddedcluster.internal.kafka.quota.QuotaStore;
import io.embeddedcluster.internal.kafka.replication.CleanShutdownFile;
import io.embeddedcluster.internal.kafka.replication.DelayedOperations;
import io.embeddedcluster.internal.kafka.replication.HostedReplicas;
import io.embeddedcluster.internal.kafka.replication.ReplicaStatus;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import io.embeddedcluster.internal.kafka.server.HandlerGroup;
import io.embeddedcluster.internal.kafka.server.IdleConnections;
import io.embeddedcluster.internal.kafka.server.KafkaConnection;
import io.embeddedcluster.internal.kafka.server.RequestDispatcher;
import io.embeddedcluster.internal.kafka.server.RequestMemory;
import io.embeddedcluster.internal.kafka.share.DeadLetterQueue;
import io.embeddedcluster.internal.kafka.share.ShareContext;
import io.embeddedcluster.internal.kafka.share.SharePartitions;
import io.embeddedcluster.internal.kafka.znode.BrokerRegistrar;
import io.embeddedcluster.internal.kafka.znode.BrokerRemovals;
import io.embeddedcluster.internal.kafka.znode.MetadataWatcher;
import io.embeddedcluster.internal.kafka.znode.PartitionStateStore;
import io.embeddedcluster.internal.kafka.znode.ProducerIdAllocator;
import io.embeddedcluster.internal.kafka.znode.ZookeeperStore;
import io.embeddedcluster.internal.observer.ClusterObserver;
import io.embeddedcluster.internal.observer.NodeObserver;
import io.embeddedcluster.internal.zookeeper.client.ZkClientSpec;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One Kafka broker. It registers with the quorum, takes part in elections of the controller, hosts replicas and serves clients.
 *
 * <pre>
 *   registering --(registered, metadata read)--&gt; serving --(shutdown)--&gt; handing over --&gt; stopped
 *        +--------------------------------(shutdown)-----------------------------------------^
 * </pre>
 *
 * <p>The broker accepts clients after its first registration, as a real broker starts its acceptors last. If its session expires later, it
 * continues to serve, registers again, and then follows the controller's new decisions.
 *
 * <p>Threading: every method is called on the broker's event loop.
 */
public final class BrokerNode {

    /** Kafka's broker tries three times, five seconds apart. This controller needs only milliseconds. */
    private static final Duration CONTROLLED_SHUTDOWN_LIMIT = Duration.ofSeconds(5);

    /** How long a broker waits for the answer of another broker when both coordinate a transaction. */
    private static final Duration COORDINATION_TIMEOUT = Duration.ofSeconds(5);

    private final Host host;
    private final BrokerSpec spec;
    private final ZookeeperStore tree;
    private final MetadataWatcher watcher;
    private final ShownMetadata shown;
    private final BrokerRegistrar registrar;
    private final Controller controller;
    private final HostedReplicas replicas;
    private final TopicAutoCreator topicCreator;
    private final CoordinatorRuntime<GroupShard> groups;
    private final CoordinatorRuntime<TransactionShard> transactions;
    private final SharePartitions shares;
    private final ConfigAlterer configAlterer;
    private final RequestDispatcher dispatcher;
    private final ScramStore credentials;
    private final @Nullable AclStore acls;
    private final QuotaStore quotas;
    private final ReceivedMetrics receivedMetrics = new ReceivedMetrics();
    private final RequestMemory requestMemory = new RequestMemory();
    private final IdleConnections idleConnections;
    private final LinkedHashSet<KafkaConnection> connections = new LinkedHashSet<>();
    private BrokerPhase phase = BrokerPhase.REGISTERING;

    /** Makes a broker without observers, which is not started yet. */
    public BrokerNode(Host host, BrokerSpec spec) {
        this(host, spec, List.of());
    }

    /**
     * Makes a broker, which is not started yet.
     *
     * @param observers get the promises that the broker makes to producers
     */
    public BrokerNode(Host host, BrokerSpec spec, List<? extends ClusterObserver> observers) {
        this(host, spec, observers, new BrokerRules());
    }

    /** As above, with other rules: a simulation breaks one of them. */
    public BrokerNode(Host host, BrokerSpec spec, List<? extends ClusterObserver> observers, BrokerRules rules) {
        this.host = host;
        this.spec = spec;
        int nodeId = spec.nodeId();
        NodeObserver observer = new NodeObserver(host, observers);
        tree = new ZookeeperStore(
                host, ZkClientSpec.of(spec.quorum(), spec.config().zookeeperSessionTimeout()));
        watcher = new MetadataWatcher(host, tree);
        watcher.remember(spec.peers());
        shown = new ShownMetadata(watcher::image);
        DynamicBrokerConfig config = new DynamicBrokerConfig(
                nodeId, spec.config(), () -> watcher.image().configs().brokers());
        BrokerRegistration registration = registration();
        registrar = new BrokerRegistrar(host, tree, watcher, registration, spec.proposedClusterId());
        PartitionStateStore states = new PartitionStateStore(tree, watcher::image, config, rules);
        controller = new Controller(host, tree, watcher, registrar, config, rules, nodeId, observer);
        DelayedOperations delayed = new DelayedOperations(host);
        replicas = new HostedReplicas(host, nodeId, config, rules, watcher::image, states, delayed, observer);
        watcher.listen((before, after) -> {
            tellDeletions(after, observer);
            imageChanged(after);
        });
        topicCreator = new TopicAutoCreator(host, tree, watcher, spec.config());
        StreamsGroups streams = new StreamsGroups(spec.config(), watcher::image);
        Duration shareTimeout = Duration.ofMillis(spec.config().intValue("share.coordinator.write.timeout.ms"));
        LeaderRequests leaders =
                new LeaderRequests(host, watcher::image, new Peers(host, "broker-" + nodeId + "-shares", shareTimeout));

        ShareStateClient shareStates = new ShareStateClient(watcher::image, leaders, topicCreator::create);
        ShareGroups shareGroups =
                new ShareGroups(spec.config(), watcher::image, shareStates::initialize, shareStates::delete);
        CoordinatorRuntime<ShareStateShard> shareCoordinator = new CoordinatorRuntime<>(
                TopicName.SHARE_GROUP_STATE,
                host,
                replicas,
                watcher::image,
                rules.coordinators(),
                shareTimeout,
                context -> new ShareStateShard(context, spec.config(), watcher::image, rules.shares()));
        ShareContext shareContext =
                new ShareContext(host, spec.config(), watcher::image, replicas, delayed, shareStates, rules.shares());
        shares = new SharePartitions(
                shareContext,
                new DeadLetterQueue(shareContext, leaders, topic -> topicCreator.create(topic, partitions -> true)),
                shareCoordinator);
        groups = new CoordinatorRuntime<>(
                TopicName.CONSUMER_OFFSETS,
                host,
                replicas,
                watcher::image,
                rules.coordinators(),
                Duration.ofMillis(spec.config().intValue("offsets.commit.timeout.ms")),
                context ->
                        new GroupShard(context, GroupSettings.of(spec.config()), watcher::image, streams, shareGroups));
        watcher.listen((before, after) -> {
            if (!after.topicDeletions().equals(before.topicDeletions())) {
                groups.all().forEach(GroupShard::topicsDeleted);
                shareCoordinator.all().forEach(ShareStateShard::topicsDeleted);
            }
        });
        watcher.listen((before, after) -> {
            delayed.wake(new TopicPartition(TopicName.CONSUMER_OFFSETS, 0));
            delayed.wake(new TopicPartition(TopicName.TRANSACTION_STATE, 0));
            delayed.wake(new TopicPartition(TopicName.SHARE_GROUP_STATE, 0));
        });
        Peers peers = new Peers(host, "broker-" + nodeId + "-coordination", COORDINATION_TIMEOUT);
        ProducerIdAllocator producerIds = new ProducerIdAllocator(tree, nodeId);
        MarkerSender markers = new MarkerSender(watcher::image, peers);
        transactions = new CoordinatorRuntime<>(
                TopicName.TRANSACTION_STATE,
                host,
                replicas,
                watcher::image,
                rules.coordinators(),
                COORDINATION_TIMEOUT,
                context -> new TransactionShard(
                        context, TransactionSettings.of(spec.config()), producerIds::nextProducerId, markers));
        TransactionVerifier verifier = new TransactionVerifier(watcher::image, peers);
        dispatcher = new RequestDispatcher(host, id -> watcher.image().topic(id).map(TopicImage::name));
        dispatcher.imitate(spec.config().release());
        dispatcher.serveListeners(registration.ports());
        credentials = new ScramStore(host, tree, spec.login().users(), this::securityRead);
        dispatcher.requireLogin(spec.login().with(credentials));
        acls = spec.config().hasAuthorizer() ? new AclStore(host, tree, this::securityRead) : null;
        if (acls != null) {
            dispatcher.requireRights(new Authorizer(host, spec.config(), acls.all()));
        }
        quotas = new QuotaStore(host, tree, this::securityRead);
        dispatcher.throttleClients(new QuotaAccounts(host, spec.config(), quotas));
        if (spec.config().explicit().containsKey(BrokerConfig.PRINCIPAL_RULES)) {
            dispatcher.mapCertificates(new PrincipalRules(spec.config()));
        }
        idleConnections =
                new IdleConnections(host, Duration.ofMillis(spec.config().longValue("connections.max.idle.ms")));
        Supplier<MetadataImage> image = watcher::image;
        configAlterer = new ConfigAlterer(tree, watcher, config);
        ControllerRoute forwarding = new ControllerForwarding(host, nodeId, image, controller::isActive);
        List<HandlerGroup> handlers = List.of(
                new LoginHandlers(host),
                new ShareHandlers(shares),
                new RecordHandlers(host, config, image, replicas, delayed, verifier, observer),
                new MetadataHandlers(
                        host,
                        nodeId,
                        spec.config(),
                        spec.quorum(),
                        image,
                        shown,
                        watcher::stoppedBrokers,
                        new BrokerRemovals(
                                host, tree, watcher, nodeId, spec.config().zookeeperSessionTimeout()),
                        topicCreator::create),
                new TopicHandlers(
                        controller.topicAdmin(),
                        new TopicAlterer(host, tree, watcher, spec.config().release()),
                        image,
                        spec.config().release().isKraft() ? forwarding : ControllerRoute.DIRECT),
                new ClientHandlers(host, spec.config(), image, receivedMetrics, credentials, quotas, acls),
                new PartitionHandlers(
                        nodeId, image, replicas, controller.elections(), controller.reassignments(), forwarding),
                new ConfigHandlers(registration, config, image, shown, configAlterer),
                new GroupHandlers(
                        host.clock(),
                        image,
                        groups,
                        transactions,
                        verifier,
                        replicas.appender(),
                        topicCreator::create,
                        delayed,
                        spec.config().servesGroupsOf("consumer")),
                new ShareGroupHandlers(groups, shareGroups, shareStates, leaders),
                new StreamsHandlers(groups, streams, topicCreator),
                new TransactionHandlers(
                        host.clock(),
                        image,
                        transactions,
                        groups,
                        replicas.appender(),
                        replicas.reader(),
                        producerIds,
                        topicCreator::create,
                        delayed));
        handlers.forEach(group -> group.registerOn(dispatcher));
    }

    private BrokerRegistration registration() {
        Map<String, Integer> ports = new LinkedHashMap<>();
        for (int port : host.network().ports()) {
            ports.put(spec.listeners().get(ports.size()), port);
        }
        BrokerRegistration registration = BrokerRegistration.of(spec.nodeId(), spec.host(), ports, spec.rack());
        OptionalLong intactSince = CleanShutdownFile.readAndDelete(host.disk());
        return intactSince.isPresent() ? registration.intactSince(intactSince.getAsLong()) : registration;
    }

    /** Starts to register. The broker serves clients when it is registered. */
    public void start() {
        tree.start();
    }

    /**
     * Stops the broker in an orderly way. The controller moves its leaderships to other brokers, clients are disconnected, high watermarks
     * and logs are flushed, and the session is closed.
     *
     * @param done runs once, after all this
     */
    public void shutdown(Runnable done) {
        if (phase == BrokerPhase.HANDING_OVER || phase == BrokerPhase.STOPPED) {
            throw new IllegalStateException("broker " + spec.nodeId() + " is shutting down already");
        }
        boolean hasServed = phase == BrokerPhase.SERVING;
        phase = hasServed ? BrokerPhase.HANDING_OVER : BrokerPhase.STOPPED;
        host.journal().record("broker-stopping", "node=" + spec.nodeId());
        Runnable retire = () -> controller.retire(() -> stop(done));
        if (hasServed && spec.config().isControlledShutdownEnabled()) {
            registrar.beginControlledShutdown(CONTROLLED_SHUTDOWN_LIMIT, retire);
        } else {
            retire.run();
        }
    }

    private void stop(Runnable done) {
        phase = BrokerPhase.STOPPED;
        List.copyOf(connections).forEach(KafkaConnection::close);
        replicas.stop(() -> tree.close(() -> {
            host.journal().record("broker-stopped", "node=" + spec.nodeId());
            done.run();
        }));
    }

    private static void tellDeletions(MetadataImage image, NodeObserver observer) {
        if (observer.isObserved()) {
            image.topicsToDelete().stream()
                    .flatMap(name -> image.topic(name).stream())
                    .forEach(topic ->
                            observer.tell(new TopicDeletionAsked(topic.topicId().toString())));
        }
    }

    private void securityRead() {
        if (phase == BrokerPhase.REGISTERING) {
            imageChanged(watcher.image());
        }
    }

    private void imageChanged(MetadataImage image) {
        boolean isReady = registrar.isRegistered()
                && credentials.isLoaded()
                && (acls == null || acls.isLoaded())
                && quotas.isLoaded()
                && image.isAlive(spec.nodeId())
                && !image.clusterId().isEmpty();
        if (phase == BrokerPhase.REGISTERING && isReady) {
            phase = BrokerPhase.SERVING;
            host.network().listen(this::accept);
            host.journal()
                    .record(
                            "broker-serving",
                            "node=" + spec.nodeId() + " port=" + host.network().port());
        }
        if (phase == BrokerPhase.SERVING || phase == BrokerPhase.HANDING_OVER) {
            replicas.apply(image);
        }
    }

    private StreamHandler accept(Stream stream) {
        KafkaConnection connection = new KafkaConnection(
                stream,
                dispatcher,
                host,
                requestMemory,
                HeapShare.limitOfOne(spec.config().intValue("socket.request.max.bytes")),
                connections::remove);
        connections.add(connection);
        idleConnections.watch(connection);
        return connection;
    }

    /** {@return what this broker does with each request} */
    public RequestDispatcher requests() {
        return dispatcher;
    }

    /** {@return this broker's node id} */
    public int nodeId() {
        return spec.nodeId();
    }

    /** {@return the newest metadata image of this broker} */
    public MetadataImage image() {
        return watcher.image();
    }

    /** {@return the metadata that clients see} */
    public ShownMetadata shownMetadata() {
        return shown;
    }

    /** {@return the zxid up to which {@link #image()} shows all transactions} */
    public long imageZxid() {
        return watcher.imageZxid();
    }

    /** {@return whether this broker is registered with its present session} */
    public boolean isRegistered() {
        return registrar.isRegistered();
    }

    /** {@return whether this broker is connected to the quorum, and has got all answers} */
    public boolean isSettled() {
        return tree.isSettled();
    }

    /** {@return whether this broker serves clients} */
    public boolean isServing() {
        return phase == BrokerPhase.SERVING;
    }

    /** {@return whether this broker believes that it is the controller} */
    public boolean isController() {
        return controller.isActive();
    }

    /** {@return the creation and deletion of topics, which works only if this broker is the controller} */
    public TopicAdmin topicAdmin() {
        return controller.topicAdmin();
    }

    /** {@return the ACLs as this broker knows them; empty if it has no authorizer} */
    public Optional<AclStore> acls() {
        return Optional.ofNullable(acls);
    }

    /** {@return the groups that this broker coordinates} */
    public CoordinatorRuntime<GroupShard> groups() {
        return groups;
    }

    /** {@return the transactions that this broker coordinates} */
    public CoordinatorRuntime<TransactionShard> transactions() {
        return transactions;
    }

    /** {@return the share-partitions that this broker leads or stores} */
    public SharePartitions shares() {
        return shares;
    }

    /** {@return the object that changes the configs of topics, brokers and groups} */
    public ConfigAlterer configAlterer() {
        return configAlterer;
    }

    /** {@return the metrics that clients pushed to this broker} */
    public ReceivedMetrics receivedMetrics() {
        return receivedMetrics;
    }

    /** {@return the status of each replica on this broker, sorted by partition} */
    public List<ReplicaStatus> replicas() {
        return replicas.views();
    }

    /** {@return the status of each replica of a topic on this broker, sorted by partition} */
    public List<ReplicaStatus> replicas(String topic) {
        return replicas.views(topic);
    }

    /** {@return the status of one replica on this broker} */
    public Optional<ReplicaStatus> replica(TopicPartition topicPartition) {
        return replicas.view(topicPartition);
    }

    /** {@return the replicas, for the faults that append or delete records} */
    public HostedReplicas hostedReplicas() {
        return replicas;
    }

    /**
     * Returns the record batches of a partition from this broker's log; empty if this broker has no replica.
     *
     * @param from the first batch contains this offset; a lower offset than the log start offset counts as the log start offset
     * @param end the offset at which to stop; exclusive
     */
    public List<ByteBuffer> batches(TopicPartition topicPartition, long from, long end) {
        return replicas.batches(topicPartition, from, end);
    }
}
