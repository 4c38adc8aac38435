package io.embeddedcluster.internal.kafka.znode;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.controller.TopicAlterer;
import io.embeddedcluster.internal.kafka.controller.TopicAutoCreator;
import io.embeddedcluster.internal.kafka.fixture.FakeLoop;
import io.embeddedcluster.internal.kafka.fixture.ManualHost;
import io.embeddedcluster.internal.kafka.model.BrokerName;
import java.time.Duration;
import java.util.Map;

/** The metadata and the controller of a broker, on znodes in memory. */
public final class FakeBroker extends MetadataBroker {

    private final ManualHost host;
    private final FakeTree tree;
    private final ProducerIdAllocator producerIds;
    private final TopicAutoCreator autoCreator;
    private final TopicAlterer topicAlterer;

    /** Makes a broker and starts it. */
    public FakeBroker(FakeLoop loop, FakeEnsemble ensemble, int nodeId, Map<String, String> settings) {
        this(new ManualHost(loop, BrokerName.of(nodeId)), ensemble, nodeId, BrokerConfig.of(settings));
    }

    private FakeBroker(ManualHost host, FakeEnsemble ensemble, int nodeId, BrokerConfig config) {
        this(host, ensemble.connect(host), nodeId, config);
    }

    private FakeBroker(ManualHost host, FakeTree tree, int nodeId, BrokerConfig config) {
        super(host, tree, nodeId, config);
        this.host = host;
        this.tree = tree;
        producerIds = new ProducerIdAllocator(tree, nodeId);
        autoCreator = new TopicAutoCreator(host, tree, watcher(), config);
        topicAlterer = new TopicAlterer(host, tree, watcher(), config.release());
        tree.start();
    }

    public ManualHost host() {
        return host;
    }

    public FakeTree tree() {
        return tree;
    }

    public ProducerIdAllocator producerIds() {
        return producerIds;
    }

    public TopicAutoCreator autoCreator() {
        return autoCreator;
    }

    public TopicAlterer topicAlterer() {
        return topicAlterer;
    }

    /** Kills the broker, as kill -9 does. Its session ends at once. */
    public void kill() {
        host.halt();
        tree.expire();
    }

    /** Kills the broker, as kill -9 does. Its session stays open. */
    public void killSilently() {
        host.halt();
    }

    /** Shuts the broker down in a controlled way. The task runs when its session is closed. */
    public void shutdown(Runnable whenDone) {
        registrar()
                .beginControlledShutdown(
                        Duration.ofSeconds(5),
                        () -> controller().retire(() -> {
                            tree.close();
                            host.halt();
                            whenDone.run();
                        }));
    }
}
