package io.embeddedcluster.junit5;

import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;

/** An application that only manages topics. In the background, it gives each tenant two topics like a template. */
final class Tenants implements AutoCloseable {
    private final ExecutorService worker = Executors.newSingleThreadExecutor();
    private final Admin admin;
    private final boolean expectsOwnTopic;

    /** @param expectsOwnTopic whether the application knows that the client's own retry can find the topic */
    Tenants(Properties settings, boolean expectsOwnTopic) {
        admin = Admin.create(settings);
        this.expectsOwnTopic = expectsOwnTopic;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The caller does not wait for the topics.
    void add(String tenant) {
        worker.submit(() -> {
            int partitionCount = admin.describeTopics(List.of("template"))
                    .topicNameValues()
                    .get("template")
                    .get()
                    .partitions()
                    .size();
            return create(tenant + "-orders", partitionCount) && create(tenant + "-refunds", partitionCount);
        });
    }

    private boolean create(String topic, int partitionCount) throws InterruptedException {
        try {
            admin.createTopics(List.of(new NewTopic(topic, partitionCount, (short) 1)))
                    .all()
                    .get();
            return true;
        } catch (ExecutionException failure) {
            return expectsOwnTopic && failure.getCause() instanceof TopicExistsException;
        }
    }

    @Override
    public void close() {
        worker.close();
        admin.close();
    }
}
