package io.embeddedcluster.apache;

import static org.mockito.Mockito.mock;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import kafka.server.ControllerServer;
import kafka.server.KafkaBroker;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.test.ClusterInstance;
import org.apache.kafka.common.test.api.ClusterConfig;
import org.apache.kafka.common.test.api.Type;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.fault.FaultHandlerException;
import org.jspecify.annotations.Nullable;
import scala.Option;

/**
 * Embedded brokers as the tests of Kafka's clients use a cluster.
 * Methods about the inside of a real server throw an exception, which {@code reasons.txt} explains.
 */
public final class EmbeddedInstance implements ClusterInstance {

    /** Why a test does not run once more. */
    public static final String REPEATED = "differs from another run only in the place of KRaft controllers";

    /** The default of the clients is one second, to which they add up to a fifth. */
    private static final long LONGEST_RECONNECT_BACKOFF_MILLIS = 1_300;

    private final ClusterConfig config;
    private final Logins logins;
    private @Nullable BrokersUnderTest brokers;
    private Cluster cluster;
    private boolean isStopped;

    public EmbeddedInstance(ClusterConfig config) {
        this.config = config;
        logins = new Logins(config);
    }

    @Override
    public void start() {
        if (brokers != null) {
            return;
        }
        if (config.brokerSecurityProtocol().name.endsWith("SSL")) {
            throw new UnsupportedOperationException("security protocol " + config.brokerSecurityProtocol());
        }
        Map<String, String> configs = new HashMap<>(config.serverProperties());
        config.features().forEach((feature, version) -> configs.put(feature.featureName(), version.toString()));
        ClusterBuilder builder = Cluster.builder();
        if (logins.areNeeded()) {
            logins.addTo(builder, configs);
        }
        brokers = new BrokersUnderTest(builder, config.numBrokers(), configs, config.perServerOverrideProperties());
        cluster = brokers.cluster();
    }

    @Override
    public void stop() {
        if (brokers != null && !isStopped) {
            isStopped = true;
            brokers.close();
        }
    }

    @Override
    public boolean started() {
        return brokers != null;
    }

    @Override
    public boolean stopped() {
        return isStopped;
    }

    @Override
    public void shutdownBroker(int id) {
        cluster.broker(id).shutdown();
    }

    /**
     * A real broker starts so slowly that its clients have connected again, and the tests of share consumers rely on this.
     * An embedded broker is back while a client without another broker still waits for its next try.
     */
    @Override
    public void startBroker(int id) {
        cluster.broker(id).start();
        if (config.numBrokers() == 1) {
            Utils.sleep(LONGEST_RECONNECT_BACKOFF_MILLIS);
        }
    }

    @Override
    public void waitForReadyBrokers() {
        cluster.brokers().stream().filter(Broker::isRunning).forEach(cluster.await()::registered);
    }

    @Override
    public void ensureConsistentMetadata() {
        waitForReadyBrokers();
    }

    @Override
    public void waitTopicCreation(String topic, int partitions) {
        cluster.await()
                .topic(topic)
                .matches(
                        "has " + partitions + " partitions",
                        view -> view.partitions().size() == partitions);
        cluster.await().topic(topic).hasLeaders();
    }

    @Override
    public void waitTopicDeletion(String topic) {
        cluster.await()
                .until(
                        topic + " is deleted",
                        () -> cluster.topics().stream()
                                .noneMatch(view -> view.name().equals(topic)));
    }

    @Override
    public Map<Integer, KafkaBroker> brokers() {
        Map<Integer, KafkaBroker> objects = new TreeMap<>();
        cluster.brokers().forEach(broker -> objects.put(broker.id(), BrokerObject.of(cluster, broker)));
        return objects;
    }

    @Override
    public List<Integer> brokerBoundPorts() {
        return cluster.brokers().stream().map(BrokerObject::port).toList();
    }

    /** Some tests reach the authorizer through a controller. Each other method of this controller throws an exception. */
    @Override
    public Map<Integer, ControllerServer> controllers() {
        if (!logins.areNeeded()) {
            throw new UnsupportedOperationException("the object of a KRaft controller");
        }
        return Map.of(cluster.controller().id(), mock(ControllerServer.class, call -> {
            if (!call.getMethod().getName().equals("authorizerPlugin")) {
                throw new UnsupportedOperationException("the object of a KRaft controller");
            }
            return Option.apply(Plugin.wrapInstance(new AuthorizerObject(cluster), null, Map::of));
        }));
    }

    @Override
    public List<Authorizer> authorizers() {
        return List.of(new AuthorizerObject(cluster));
    }

    @Override
    public Map<String, Object> setClientSaslConfig(Map<String, Object> configs) {
        Map<String, Object> all = new HashMap<>(configs);
        if (logins.areNeeded()) {
            cluster.clientProperties(logins.userOfClients())
                    .forEach((name, value) -> all.putIfAbsent(name.toString(), value));
        }
        return all;
    }

    @Override
    public Set<Integer> controllerIds() {
        throw new UnsupportedOperationException("the ids of KRaft controllers");
    }

    @Override
    public String bootstrapControllers() {
        throw new UnsupportedOperationException("the addresses of KRaft controllers");
    }

    @Override
    public ListenerName controllerListenerName() {
        return config.controllerListenerName();
    }

    @Override
    public ListenerName clientListener() {
        return config.brokerListenerName();
    }

    @Override
    public String bootstrapServers() {
        return cluster.bootstrapServers();
    }

    @Override
    public String clusterId() {
        return cluster.clusterId();
    }

    @Override
    public Set<GroupProtocol> supportedGroupProtocols() {
        return Set.of(GroupProtocol.CLASSIC, GroupProtocol.CONSUMER);
    }

    @Override
    public Type type() {
        return Type.KRAFT;
    }

    @Override
    public ClusterConfig config() {
        return config;
    }

    @Override
    public Optional<FaultHandlerException> firstFatalException() {
        return Optional.empty();
    }

    @Override
    public Optional<FaultHandlerException> firstNonFatalException() {
        return Optional.empty();
    }
}
