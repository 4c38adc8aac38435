package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.config.SimilarNames;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.OutsideEnsemble;
import io.embeddedcluster.internal.engine.kafka.ZoneLayout;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.internal.host.live.TlsPolicy;
import io.embeddedcluster.internal.host.live.certificate.TrustStoreFile;
import io.embeddedcluster.internal.kafka.BrokerNode;
import io.embeddedcluster.internal.kafka.BrokerSpec;
import io.embeddedcluster.internal.kafka.acl.Acl;
import io.embeddedcluster.internal.kafka.acl.AclText;
import io.embeddedcluster.internal.kafka.config.AuthorizerConfig;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.BrokerConfigs;
import io.embeddedcluster.internal.kafka.config.KafkaRelease;
import io.embeddedcluster.internal.kafka.config.TopicConfig;
import io.embeddedcluster.internal.kafka.log.LogConfig;
import io.embeddedcluster.internal.kafka.login.LoginRules;
import io.embeddedcluster.internal.kafka.login.SaslMechanism;
import io.embeddedcluster.internal.kafka.login.SignedTokens;
import io.embeddedcluster.internal.kafka.login.Users;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.oauth.TokenIssuer;
import io.embeddedcluster.internal.observer.ClusterObserver;
import io.embeddedcluster.internal.raft.RaftSpec;
import io.embeddedcluster.internal.zookeeper.QuorumServer;
import io.embeddedcluster.internal.zookeeper.client.ZkServerAddress;
import io.embeddedcluster.internal.zookeeper.config.QuorumConfig;
import io.embeddedcluster.internal.zookeeper.config.QuorumName;
import io.embeddedcluster.internal.zookeeper.config.QuorumSpec;
import io.embeddedcluster.internal.zookeeper.gate.SessionHolds;
import io.embeddedcluster.internal.zookeeper.handler.EnsembleMember;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The settings of each node of a plan. The constructor checks all configs, so that no node starts with a wrong one. */
final class NodeSpecs {

    private final ClusterPlan plan;
    private final PlantedBugs bugs = new PlantedBugs();
    private final String clusterId;
    private final int firstLeader;
    private final BrokerConfigs brokerConfigs;
    private final BrokerSettings settings;
    private final Users users;
    private final @Nullable MutualTls mutualTls;
    private final List<Acl> acls;
    private final SaslMechanism mechanism;
    private final @Nullable SignedTokens tokens;
    private final QuorumConfig quorumConfig;
    private final List<ZkServerAddress> outsideServers;

    /**
     * Checks the configs of the plan.
     *
     * @param seed determines the cluster id and the first quorum leader
     * @throws IllegalArgumentException if a config is unknown or not allowed
     */
    NodeSpecs(ClusterPlan plan, long seed) {
        this.plan = plan;
        this.clusterId = plan.clusterId(seed);
        this.firstLeader = firstLeader(plan, seed);
        KafkaRelease release = KafkaRelease.named(plan.kafkaVersion());
        this.brokerConfigs = BrokerConfigs.of(
                        plan.brokerIds(),
                        plan.access().withAuthorizer(release.configure(new ZoneLayout(plan).brokerConfig())))
                .in(release);
        this.settings = new BrokerSettings(plan, brokerConfigs);
        requireUseOfPrincipalRules();
        this.mutualTls = plan.access().hasCertificates() ? new MutualTls(plan.access(), brokerConfigs.ofAdded()) : null;
        this.acls = plan.access().acls().isEmpty()
                ? List.of()
                : AclText.parseAll(plan.access().acls(), this::principalName);
        brokerConfigs.byId().values().forEach(release::check);
        this.users = new Users(plan.access().users());
        this.mechanism = SaslMechanism.commonTo(brokerConfigs);
        this.tokens = plan.access().hasLogin() && offersTokens() ? tokens() : null;
        requireSameAuthorizer();
        this.quorumConfig = QuorumConfig.of(plan.quorumConfig());
        this.outsideServers = plan.isQuorumOutside()
                ? List.copyOf(OutsideEnsemble.parse(plan.quorumConnectString()).servers())
                : List.of();
        brokerConfigs.byId().values().forEach(config -> LogConfig.validate(Map.of(), config));
        plan.topics().forEach(this::check);
        requireDistinct(plan.topics());
    }

    /** Any broker may become the controller, which obeys the requests that other brokers forward. So all brokers must check rights. */
    private void requireSameAuthorizer() {
        for (BrokerConfig config : brokerConfigs.byId().values()) {
            if (config.hasAuthorizer() != hasAuthorizer() || (!acls.isEmpty() && !config.hasAuthorizer())) {
                throw new IllegalArgumentException(AuthorizerConfig.CLASS_NAME
                        + " is empty for a broker, or set for a single broker (expected: the same value for all brokers, and "
                        + AuthorizerConfig.STANDARD + " if users have ACLs)");
            }
        }
    }

    // Reference kafka#refused-security-configs: `ssl.principal.mapping.rules`, if no client is identified by a
    // certificate
    private void requireUseOfPrincipalRules() {
        if (plan.brokerConfig().containsKey(BrokerConfig.PRINCIPAL_RULES)
                && (!plan.access().hasCertificates()
                        || !plan.access().listeners().contains("SSL"))) {
            throw new IllegalArgumentException(BrokerConfig.PRINCIPAL_RULES
                    + " is set, but no certificate names a principal (expected: security SSL, and "
                    + BrokerConfig.CLIENT_AUTH + "=required or requested)");
        }
    }

    /** {@return the name under which the brokers know a user, without {@code User:}} */
    String principalName(String user) {
        return mutualTls == null ? user : mutualTls.principalName(user);
    }

    // Reference kafka#security-and-quotas: The cluster issues all TLS certificates itself, and trusts no other
    // certificate authority.
    // Reference kafka#security-and-quotas: If a TLS handshake fails, our broker closes the connection after 100 ms. If
    // the client has sent plaintext, the broker closes it at once.
    /** {@return what a port with TLS demands of clients} */
    TlsPolicy brokerTls() {
        return mutualTls == null ? TlsPolicy.REQUIRED : mutualTls.policy();
    }

    /** Deletes the files with the certificates of the users. */
    void deleteCertificates() {
        if (mutualTls != null) {
            mutualTls.close();
        }
    }

    /** {@return whether the brokers check the rights of clients} */
    boolean hasAuthorizer() {
        return brokerConfigs.ofAdded().hasAuthorizer();
    }

    /** {@return the ACLs that exist from the start} */
    List<Acl> acls() {
        return acls;
    }

    /** Selects a random voter, so that tests do not come to depend on a certain leader. */
    private static int firstLeader(ClusterPlan plan, long seed) {
        return plan.quorum() == 0
                ? 0
                : new RandomStreams(seed).stream("first-leader").nextInt(plan.quorum()) + 1;
    }

    /** {@return the id of the quorum node that stands for election first; 0 if the quorum is outside} */
    int firstLeader() {
        return firstLeader;
    }

    private void check(ClusterPlan.Topic topic) {
        TopicName.complaint(topic.name()).ifPresent(complaint -> {
            throw new IllegalArgumentException("topic name \"" + topic.name() + "\": " + complaint);
        });
        Set<String> names = TopicConfig.names(brokerConfigs.ofAdded().release());
        for (String name : topic.config().keySet()) {
            if (!names.contains(name)) {
                throw new IllegalArgumentException("topic " + topic.name() + ": Unknown topic config name: " + name
                        + " (expected: one such as " + SimilarNames.of(name, names) + ")");
            }
        }
        try {
            brokerConfigs.byId().values().forEach(config -> LogConfig.validate(topic.config(), config));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("topic " + topic.name() + ": " + e.getMessage(), e);
        }
    }

    /** Kafka refuses a topic if its metrics would have the same names as those of an existing topic. */
    private static void requireDistinct(List<ClusterPlan.Topic> topics) {
        Set<String> names = new TreeSet<>();
        for (ClusterPlan.Topic topic : topics) {
            TopicName.colliding(topic.name(), names).ifPresent(other -> {
                throw new IllegalArgumentException("topic " + topic.name() + " collides with topic " + other
                        + " (expected: names that differ in more than '.' and '_')");
            });
            names.add(topic.name());
        }
    }

    private boolean offersTokens() {
        List<BrokerConfig> configs = new ArrayList<>(brokerConfigs.byId().values());
        configs.add(brokerConfigs.ofAdded());
        return configs.stream().anyMatch(config -> SaslMechanism.enabled(config).contains(SaslMechanism.OAUTHBEARER));
    }

    /** The key does not depend on the seed of the cluster, because two clusters with one seed must refuse each other's tokens. */
    private static SignedTokens tokens() {
        byte[] key = new byte[SignedTokens.KEY_BYTES];
        new RandomStreams(LiveNodes.seedFor(0)).stream("token-key").nextBytes(key);
        return new SignedTokens(key);
    }

    /** Opens the port at which clients get tokens. Returns empty if no broker offers OAUTHBEARER. */
    Optional<TokenIssuer> openIssuer(LiveNodes live) {
        return tokens == null ? Optional.empty() : Optional.of(new TokenIssuer(tokens, users, live));
    }

    /**
     * Returns how clients reach the brokers.
     *
     * @param trustStore the certificate that clients must trust, if there is one
     * @param issuer the result of {@link #openIssuer}
     */
    BrokerAccess access(Optional<TrustStoreFile> trustStore, Optional<TokenIssuer> issuer) {
        return new BrokerAccess(plan.access(), users, mechanism, trustStore, issuer, mutualTls);
    }

    /** {@return whether quorum nodes accept TLS from clients} */
    boolean quorumTakesTls() {
        return quorumConfig.portUnification();
    }

    /**
     * Makes the quorum node with this id, but does not start it.
     *
     * @param addresses the client addresses of all current quorum nodes, by id; the nodes of the plan come first
     * @param observers receive an event for each promise of the node to a client
     * @param holds the sessions whose clients a test has cut off
     */
    QuorumServer quorumServer(
            int id, List<String> addresses, Host host, List<? extends ClusterObserver> observers, SessionHolds holds) {
        List<EnsembleMember> founders = IntStream.rangeClosed(1, plan.quorumNodes())
                .mapToObj(each -> EnsembleMember.local(each, each > plan.quorum(), addresses.get(each - 1)))
                .toList();
        QuorumSpec spec = QuorumSpec.of(plan.name(), id, founders).withConfig(quorumConfig);
        RaftSpec raft = spec.raft()
                .withContacts(quorumNames(addresses.size()))
                .withFirstCandidate(QuorumName.of(plan.name(), firstLeader));
        boolean isTimeoutSet = settings.isSessionTimeoutSet();
        // By default, the session of a dead broker ends before its timeout. If the test sets this timeout, it wants to
        // see what happens until then, so the session lasts as long.
        return new QuorumServer((isTimeoutSet ? spec.withoutEarlyEnds() : spec).withRaft(raft), host, observers, holds);
    }

    private List<NodeName> quorumNames(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(id -> QuorumName.of(plan.name(), id))
                .toList();
    }

    BrokerSettings settings() {
        return settings;
    }

    /** {@return whether the only quorum node is standalone, so that no other node can join it} */
    boolean isStandalone() {
        return plan.quorumNodes() == 1 && quorumConfig.standaloneEnabled();
    }

    /**
     * Makes the broker with this id, but does not start it.
     *
     * @param quorumNodes the current number of quorum nodes of this cluster; the broker connects to any of them
     * @param brokers all brokers of this cluster by their ids, also the stopped brokers
     * @param observers receive an event for each promise of the broker to a producer
     */
    BrokerNode broker(
            int id,
            int quorumNodes,
            Map<Integer, NodeSlot<BrokerProgram>> brokers,
            Host host,
            List<? extends ClusterObserver> observers) {
        List<ZkServerAddress> servers = plan.isQuorumOutside()
                ? outsideServers
                : quorumNames(quorumNodes).stream()
                        .<ZkServerAddress>map(ZkServerAddress.Node::new)
                        .toList();
        BrokerConfig config = settings.of(id);
        LoginRules login = plan.access().hasLogin() ? LoginRules.of(users, tokens, config) : LoginRules.NONE;
        List<BrokerRegistration> peers = brokers.entrySet().stream()
                .map(peer -> BrokerRegistration.of(
                        peer.getKey(),
                        LiveNodes.ADDRESS,
                        ports(peer.getValue()),
                        settings.of(peer.getKey()).rack()))
                .toList();
        BrokerSpec spec = new BrokerSpec(
                id,
                LiveNodes.ADDRESS,
                plan.access().listeners(),
                config.rack(),
                servers,
                config,
                peers,
                login,
                clusterId);
        return new BrokerNode(host, spec, observers, new PlantedBrokerRules(bugs));
    }

    private Map<String, Integer> ports(NodeSlot<BrokerProgram> broker) {
        Map<String, Integer> ports = new LinkedHashMap<>();
        broker.addresses()
                .forEach(address -> ports.put(plan.access().listeners().get(ports.size()), address.getPort()));
        return ports;
    }

    PlantedBugs bugs() {
        return bugs;
    }
}
