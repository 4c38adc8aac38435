package io.embeddedcluster.agent;

import static java.util.concurrent.TimeUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.ref.ReferenceQueue;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.time.Instant;
import java.util.Calendar;
import java.util.Date;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Each way to wait for an hour. Without a jump, the test would run into its deadline. */
@SuppressWarnings({"JavaUtilDate", "WaitNotInLoop", "ImmutableEnumChecker"}) // the old ways must work too
enum LongWait implements Scenario {
    SLEEP(() -> Thread.sleep(hour())),
    SLEEP_WITH_NANOS(() -> Thread.sleep(hour(), 1)),
    SLEEP_OF_TIME_UNIT(() -> HOURS.sleep(1)),
    SLEEP_IN_SUBCLASS(() -> {
        Sleeper sleeper = new Sleeper();
        sleeper.start();
        sleeper.join();
    }),
    OBJECT_WAIT(() -> {
        Object monitor = new Object();
        synchronized (monitor) {
            monitor.wait(hour());
        }
    }),
    JOIN(() -> Thread.currentThread().join(hour())),
    PARK(() -> {
        long endNanos = System.nanoTime() + HOURS.toNanos(1);
        while (endNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(endNanos - System.nanoTime());
        }
    }),
    CONDITION_UNTIL_DATE(() -> {
        ReentrantLock lock = new ReentrantLock();
        lock.lock();
        try {
            assertThat(lock.newCondition().awaitUntil(new Date(System.currentTimeMillis() + hour() + 1)))
                    .isFalse();
        } finally {
            lock.unlock();
        }
    }),
    LATCH(() -> assertThat(new CountDownLatch(1).await(1, HOURS)).isFalse()),
    QUEUE(() -> assertThat(new SynchronousQueue<>().poll(1, HOURS)).isNull()),
    REFERENCE_QUEUE(() -> assertThat(new ReferenceQueue<>().remove(hour() + 1)).isNull()),
    FUTURE(() ->
            assertThatThrownBy(() -> new CompletableFuture<>().get(1, HOURS)).isInstanceOf(TimeoutException.class)),
    DELAYED_FUTURE(
            () -> new CompletableFuture<>().completeOnTimeout("", 1, HOURS).get()),
    FORK_JOIN_POOL(() -> ForkJoinPool.commonPool().submit(LongWait::sleepAnHour).get()),
    SCHEDULER(() -> {
        ScheduledExecutorService scheduler = Executors.newScheduledThreadPool(2);
        scheduler.schedule(scheduler::shutdown, 1, HOURS).get();
    }),
    TIMER(() -> {
        CountDownLatch done = new CountDownLatch(1);
        new Timer(true)
                .schedule(
                        new TimerTask() {
                            @Override
                            public void run() {
                                done.countDown();
                            }
                        },
                        hour() + 1);
        done.await();
    }),
    MONITOR_OF_A_SLEEPER(() -> {
        Object monitor = new Object();
        Future<?> blocked;
        synchronized (monitor) {
            blocked = Scenario.inThread(() -> {
                synchronized (monitor) {
                    return true;
                }
            });
            Thread.sleep(hour());
        }
        blocked.get();
    }),
    SELECTOR(() -> {
        try (Connection connection = Connection.open();
                Selector selector = Selector.open()) {
            connection.client().configureBlocking(false).register(selector, SelectionKey.OP_READ);
            assertThat(selector.select(hour())).isZero();
        }
    }),
    SELECTOR_OF_A_PIPE(() -> {
        Pipe pipe = Pipe.open();
        try (Selector selector = Selector.open();
                Pipe.SourceChannel source = pipe.source()) {
            source.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            assertThat(selector.select(hour())).isZero();
        } finally {
            pipe.sink().close();
        }
    }),
    TIMED_READ(() -> {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(listener.getInetAddress(), listener.getLocalPort());
                Socket server = listener.accept()) {
            server.setSoTimeout((int) hour());
            assertThatThrownBy(() -> server.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
            assertThat(client.isConnected()).isTrue();
        }
    }),
    TIMED_ACCEPT(() -> {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listener.setSoTimeout((int) hour());
            assertThatThrownBy(listener::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }),
    BLOCKING_READ(() -> {
        try (Connection connection = Connection.open()) {
            Scenario.inThread(() -> connection.server().write(ByteBuffer.allocate(sleepAnHour())));
            assertThat(connection.client().read(ByteBuffer.allocate(1))).isOne();
        }
    }),
    BLOCKING_ACCEPT(() -> {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<Socket> accepting = new FutureTask<>(listener::accept);
            Thread acceptor = new Thread(accepting);
            acceptor.start();
            Thread.sleep(hour());
            new Socket(listener.getInetAddress(), listener.getLocalPort()).close();
            accepting.get().close();
        }
    }),
    AFTER_A_WRITE_INTO_A_PIPE(() -> {
        Pipe pipe = Pipe.open();
        try (Pipe.SinkChannel sink = pipe.sink();
                Pipe.SourceChannel _ = pipe.source()) {
            sink.configureBlocking(false);
            sink.write(ByteBuffer.allocate(1));
            Thread.sleep(hour());
        }
    }),
    BYTES_THAT_NO_THREAD_READS(() -> {
        try (Connection connection = Connection.open()) {
            connection.client().write(ByteBuffer.allocate(1));
            Thread.sleep(hour());
        }
    });

    private final Scenario wait;

    LongWait(Scenario wait) {
        this.wait = wait;
    }

    private static long hour() {
        return HOURS.toMillis(1);
    }

    private static int sleepAnHour() throws InterruptedException {
        Thread.sleep(hour());
        return 1;
    }

    /** All clocks of the JDK show the hour. */
    @Override
    public void run() throws Exception {
        LongSupplier byReference = System::nanoTime;
        long[] before = millisOfAllClocks(byReference);
        wait.run();
        long[] after = millisOfAllClocks(byReference);
        for (int index = 0; index < before.length; index++) {
            assertThat(Duration.ofMillis(after[index] - before[index]))
                    .as("clock %d", index)
                    .isBetween(Duration.ofMillis(hour() - 1), Duration.ofHours(2));
        }
    }

    private static long[] millisOfAllClocks(LongSupplier nanos) {
        return Stream.of(
                        System.nanoTime() / 1_000_000,
                        nanos.getAsLong() / 1_000_000,
                        System.currentTimeMillis(),
                        Instant.now().toEpochMilli(),
                        new Date().getTime(),
                        Calendar.getInstance().getTimeInMillis())
                .mapToLong(Long::longValue)
                .toArray();
    }

    private static final class Sleeper extends Thread {
        @Override
        public void run() {
            try {
                sleep(hour());
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
