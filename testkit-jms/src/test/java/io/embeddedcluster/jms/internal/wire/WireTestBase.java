package io.embeddedcluster.jms.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.jms.JmsNodeFaults;
import io.embeddedcluster.jms.JmsRequest;
import io.embeddedcluster.jms.JmsRequestFaults;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Shares one broker of each kind among the tests of a class. Each test has its own queue and topic. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class WireTestBase {

    private final Map<JmsBroker, JmsCluster> clusters = new EnumMap<>(JmsBroker.class);
    private int testCount;

    Destination queue;
    Destination topic;
    private final List<Client> clients = new CopyOnWriteArrayList<>();

    @BeforeEach
    void nameDestinations() {
        queue = new Destination(false, "queue" + ++testCount);
        topic = new Destination(true, "topic" + testCount);
    }

    JmsCluster cluster(Way way) {
        return clusters.computeIfAbsent(
                way.broker(),
                broker -> JmsCluster.builder().broker(broker).history(true).start());
    }

    JmsNodeFaults faults(Way way) {
        return cluster(way).faults().on(cluster(way).brokers().get(0));
    }

    JmsRequestFaults next(Way way, JmsRequest request) {
        return faults(way).request(request).queue(queue.name()).once();
    }

    Client connect(Way way, boolean isTransacted) throws Exception {
        return closedLater(way.connect(cluster(way), isTransacted));
    }

    Client closedLater(Client client) {
        clients.add(client);
        return client;
    }

    void awaitFired(Way way, Fault fault) {
        cluster(way).await().until(fault.description() + " has fired", () -> fault.timesFired() == 1);
    }

    List<String> stored(Way way) {
        return cluster(way).queues().contains(queue.name()) ? cluster(way).messages(queue.name()) : List.of();
    }

    void awaitStored(Way way, String... texts) {
        cluster(way)
                .await()
                .until("the queue has " + List.of(texts), () -> stored(way).equals(List.of(texts)));
    }

    @AfterEach
    void theRelayHasReadAllFramesAndNoPromiseIsBroken() {
        clusters.values().forEach(cluster -> cluster.faults().heal());
        clients.forEach(Client::close);
        clients.clear();
        for (JmsCluster cluster : clusters.values()) {
            assertThat(cluster.journal().entries())
                    .map(JournalEntry::toString)
                    .noneMatch(entry -> entry.contains("connection-unreadable"));
            cluster.check();
        }
    }

    @AfterAll
    void closeClusters() {
        clusters.values().forEach(JmsCluster::close);
        clusters.clear();
    }
}
