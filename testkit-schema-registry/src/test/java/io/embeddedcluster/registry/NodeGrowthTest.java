package io.embeddedcluster.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.SchemaRegistry;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** As {@link GrowthTest}, but with the connections, the writes to the topic, and a restart that reads the topic. */
@Tag("slow")
@Isolated("it counts the memory of all threads")
class NodeGrowthTest {

    @Test
    void tenTimesAsManySubjectsCostAboutTenTimesAsMuch() {
        long unusedWithClassLoading = bytesFor(300);

        assertThat((double) bytesFor(3_000) / bytesFor(300)).isBetween(5.0, 15.0);
    }

    private static long bytesFor(int subjectCount) {
        try (Cluster cluster =
                Cluster.builder().brokers(1).quorum(1).schemaRegistry(true).start()) {
            Map<Long, Long> before = bytesOfThreads();
            Rest rest = Rest.of(cluster);
            for (int number = 1; number <= subjectCount; number++) {
                rest.register("s" + number, Rest.record("R" + number)).id();
            }
            SchemaRegistry registry = cluster.schemaRegistry();
            registry.kill();
            registry.start();
            assertThat(registry.subjects()).hasSize(subjectCount);
            return bytesOfThreads().entrySet().stream()
                    .mapToLong(thread -> Math.max(0, thread.getValue() - before.getOrDefault(thread.getKey(), 0L)))
                    .sum();
        }
    }

    private static Map<Long, Long> bytesOfThreads() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return Arrays.stream(threads.getAllThreadIds())
                .boxed()
                .collect(Collectors.toMap(id -> id, threads::getThreadAllocatedBytes));
    }
}
