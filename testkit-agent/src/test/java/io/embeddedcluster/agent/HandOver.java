package io.embeddedcluster.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.agent.Agent;
import io.embeddedcluster.internal.agent.SkippingClock;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Each way in which one thread wakes another thread. The woken thread has work at once, so the clock must never jump. */
@SuppressWarnings("ImmutableEnumChecker") // the steps have no state
enum HandOver implements Scenario {
    UNPARK(() -> Scenario.inThread(() -> true).get()),
    END_OF_THREAD(() -> {
        Thread thread = new Thread(() -> {});
        thread.start();
        thread.join();
    }),
    NOTIFY(() -> {
        AtomicBoolean isDone = new AtomicBoolean();
        synchronized (isDone) {
            Scenario.inThread(() -> {
                synchronized (isDone) {
                    isDone.notifyAll();
                    return isDone.getAndSet(true);
                }
            });
            while (!isDone.get()) {
                isDone.wait();
            }
        }
    }),
    INTERRUPT(() -> {
        Thread sleeper = Thread.currentThread();
        new Thread(sleeper::interrupt).start();
        assertThatThrownBy(() -> Thread.sleep(Long.MAX_VALUE)).isInstanceOf(InterruptedException.class);
    }),
    WAKEUP(() -> {
        try (Selector selector = Selector.open()) {
            Scenario.inThread(selector::wakeup);
            selector.select();
        }
    }),
    CONNECT(() -> {
        try (ServerSocketChannel listener = Connection.listen()) {
            Future<SocketChannel> client = Scenario.inThread(() -> SocketChannel.open(listener.getLocalAddress()));
            listener.accept().close();
            client.get().close();
        }
    }),
    BYTE(() -> {
        try (Connection connection = Connection.open()) {
            Scenario.inThread(() -> connection.server().write(ByteBuffer.allocate(1)));
            assertThat(connection.client().read(ByteBuffer.allocate(1))).isOne();
        }
    }),
    END_OF_CONNECTION(() -> {
        try (Connection connection = Connection.open();
                Selector selector = Selector.open()) {
            connection.client().configureBlocking(false).register(selector, SelectionKey.OP_READ);
            Scenario.inThread(connection.server()::shutdownOutput);
            assertThat(selector.select()).isOne();
        }
    });

    private static final int ROUNDS = 200;

    private final Scenario round;

    HandOver(Scenario round) {
        this.round = round;
    }

    @Override
    public void run() throws Exception {
        withoutJump(() -> {
            for (int count = 0; count < ROUNDS; count++) {
                round.run();
                // This call lets the timekeeper look at once.
                Agent.skip(true);
            }
        });
    }

    /** Runs steps beside a thread to whose deadline the clock would jump. */
    static void withoutJump(Scenario steps) throws Exception {
        long skippedNanos = SkippingClock.adjust(0);
        CountDownLatch done = new CountDownLatch(1);
        Future<Boolean> bait = Scenario.inThread(() -> done.await(1, TimeUnit.HOURS));
        steps.run();
        done.countDown();
        assertThat(bait.get()).isTrue();
        assertThat(SkippingClock.adjust(0)).as("skipped time").isEqualTo(skippedNanos);
    }
}
