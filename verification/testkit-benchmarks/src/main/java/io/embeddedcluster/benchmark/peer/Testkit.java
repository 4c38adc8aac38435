package io.embeddedcluster.benchmark.peer;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.TopicSpec;
import java.util.HashMap;
import java.util.Map;

/** The servers that the testkit starts. */
record Testkit(Cluster cluster) implements Servers {

    static Servers start(String engine, int brokers, int quorum) {
        return new Testkit(
                Cluster.builder().engine(engine).brokers(brokers).quorum(quorum).start());
    }

    static Servers startWithTls() {
        return new Testkit(Cluster.builder()
                .brokers(1)
                .quorum(1)
                .security(SecurityProtocol.SSL)
                .start());
    }

    static Servers startWithRegistry() {
        return new Testkit(
                Cluster.builder().brokers(1).quorum(1).schemaRegistry(true).start());
    }

    @Override
    public String registryUrl() {
        return cluster.schemaRegistry().url();
    }

    @Override
    public Map<String, Object> clientSettings() {
        Map<String, Object> settings = new HashMap<>();
        cluster.clientProperties().forEach((name, value) -> settings.put((String) name, value));
        return settings;
    }

    private boolean hasBrokers() {
        return !cluster.brokers().isEmpty();
    }

    @Override
    public String addresses() {
        return hasBrokers() ? cluster.bootstrapServers() : cluster.quorumConnectString();
    }

    @Override
    public void createTopic(String name, int partitions, int replicationFactor) {
        cluster.createTopic(TopicSpec.of(name, partitions, replicationFactor));
    }

    @Override
    public void kill(int id) {
        if (hasBrokers()) {
            cluster.broker(id).kill();
        } else {
            cluster.quorumNode(id + 1).kill();
        }
    }

    @Override
    public void restart(int id) {
        if (hasBrokers()) {
            cluster.broker(id).start();
        } else {
            cluster.quorumNode(id + 1).start();
        }
    }

    @Override
    public void startHistory() {
        cluster.history().start();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
