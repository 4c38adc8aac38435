package io.embeddedcluster.junit5;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** An application that creates a topic in the background, and then reads its number of partitions. */
final class Provisioner implements AutoCloseable {

    private final ExecutorService worker = Executors.newSingleThreadExecutor();
    private final Map<String, Integer> partitionCounts = new ConcurrentHashMap<>();
    private final Admin admin;
    private final int tries;

    /** @param tries how often the application asks for a topic that a broker does not know */
    Provisioner(Properties settings, int tries) {
        this.admin = Admin.create(settings);
        this.tries = tries;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The caller does not wait for the topic.
    void add(String topic) {
        worker.submit(() -> {
            admin.createTopics(List.of(new NewTopic(topic, 2, (short) 1))).all().get();
            return partitionCounts.put(topic, describe(topic).partitions().size());
        });
    }

    private TopicDescription describe(String topic) throws ExecutionException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return admin.describeTopics(List.of(topic))
                        .topicNameValues()
                        .get(topic)
                        .get();
            } catch (ExecutionException failure) {
                if (attempt == tries || !(failure.getCause() instanceof UnknownTopicOrPartitionException)) {
                    throw failure;
                }
                Thread.sleep(100);
            }
        }
    }

    Map<String, Integer> partitionCounts() {
        return Map.copyOf(partitionCounts);
    }

    @Override
    public void close() {
        worker.close();
        admin.close();
    }
}
