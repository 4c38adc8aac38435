package io.embeddedcluster.internal.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InstanceThreadsTest {

    @Test
    void endOfAnInstanceSparesTheThreadThatWritesTheLogOfTheJvm() throws InterruptedException {
        InstanceThreads group = new InstanceThreads("shop-1", (thread, problem) -> {});
        Semaphore end = new Semaphore(0);
        List<Thread> threads = Stream.of("worker", "AsyncAppender-Worker-file")
                .map(name -> new Thread(group, end::acquireUninterruptibly, name))
                .toList();
        threads.forEach(Thread::start);

        group.interruptBeside("close");

        end.release(threads.size());
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(threads).map(Thread::isInterrupted).containsExactly(true, false);
    }
}
