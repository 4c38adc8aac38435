package io.embeddedcluster.internal.host.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The event loops end with the last cluster, so no cluster of another test may run. */
@Isolated
@Tag("versions")
class EventLoopsTest {

    private static final int LOOPS = 4;

    /** Test suites that look for forgotten threads do so as soon as the test has closed its cluster. */
    @RepeatedTest(50)
    void threadsHaveEndedWhenTheLastClusterHasLeft() throws ExecutionException, InterruptedException {
        EventLoops loops = EventLoops.join();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < LOOPS; i++) {
            threads.add(loops.next().submit(Thread::currentThread).get());
        }

        loops.leave();

        assertThat(threads).noneMatch(Thread::isAlive);
    }

    @Test
    void clustersShareNoLoop() {
        List<LiveCluster> clusters = IntStream.range(0, 9)
                .mapToObj(seed -> new LiveCluster("127.0.0.1", seed))
                .toList();
        try {
            assertThat(clusters.stream().map(LiveCluster::loop)).doesNotHaveDuplicates();
        } finally {
            clusters.forEach(LiveCluster::close);
        }
    }
}
