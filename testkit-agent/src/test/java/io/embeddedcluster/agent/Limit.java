package io.embeddedcluster.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.tools.attach.VirtualMachine;
import io.embeddedcluster.internal.agent.Agent;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jacoco.agent.rt.RT;
import org.mockito.Mockito;

/** The rules that each jump must obey. */
@SuppressWarnings("ImmutableEnumChecker") // the steps have no state
enum Limit implements Scenario {
    COMPUTING_IS_NOT_SKIPPED(() -> HandOver.withoutJump(() -> Scenario.inThread(() -> {
                long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(50);
                while (endNanos - System.nanoTime() > 0) {
                    Thread.onSpinWait();
                }
                return true;
            })
            .get())),
    ATTACH_GETS_REAL_TIME(() -> HandOver.withoutJump(() ->
            VirtualMachine.attach(Long.toString(ProcessHandle.current().pid())).detach())),
    TIMERS_KEEP_THEIR_ORDER(() -> {
        List<Integer> ended = new CopyOnWriteArrayList<>();
        List<Future<Boolean>> sleepers = List.of(3, 1, 2).stream()
                .map(minutes -> Scenario.inThread(() -> {
                    TimeUnit.MINUTES.sleep(minutes);
                    return ended.add(minutes);
                }))
                .toList();
        for (Future<?> sleeper : sleepers) {
            sleeper.get();
        }
        assertThat(ended).containsExactly(1, 2, 3);
    }),
    JUMP_HAS_ITS_LEAST_LENGTH(() -> {
        Agent.jumpAtLeast(Duration.ofHours(1)::toNanos);
        try {
            long beginNanos = System.nanoTime();
            TimeUnit.MINUTES.sleep(1);
            assertThat(Duration.ofNanos(System.nanoTime() - beginNanos)).isGreaterThan(Duration.ofMinutes(59));
        } finally {
            Agent.jumpAtLeast(() -> 0);
        }
    }),
    REFUSED_CONNECTION_OWES_NO_ANSWER(() -> {
        SocketAddress closed;
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            closed = server.getLocalSocketAddress();
        }
        try (Selector selector = Selector.open();
                SocketChannel client = SocketChannel.open()) {
            client.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT);
            assertThatThrownBy(() -> {
                        client.connect(closed);
                        selector.select();
                        client.finishConnect();
                    })
                    .isInstanceOf(IOException.class);
            // Only POSIX promises that a refused socket stays readable.
            if (File.separatorChar == '/') {
                TimeUnit.HOURS.sleep(1);
            }
        }
    }),
    JUMPS_ARE_NO_REAL_TIME(() -> {
        TimeUnit.HOURS.sleep(1);
        long beforeNanos = System.nanoTime();
        long sumNanos = Agent.realClock().getAsLong() + Agent.skippedClock().getAsLong();
        assertThat(sumNanos).isBetween(beforeNanos, System.nanoTime());
        assertThat(Agent.skippedClock().getAsLong()).isPositive();
    }),
    REAL_TICK_COMES_WITHOUT_A_JUMP(() -> HandOver.withoutJump(() -> {
        Future<?> tick = CompletableFuture.runAsync(() -> {}, Agent.realTicks());
        while (!tick.isDone()) {
            Thread.onSpinWait();
        }
    })),
    ROOM_IN_A_SMALL_BUFFER_IS_AWAITED(() -> HandOver.withoutJump(() -> {
        try (Connection connection = Connection.open();
                Selector selector = Selector.open()) {
            connection.client().setOption(StandardSocketOptions.SO_SNDBUF, 16_000);
            connection.client().configureBlocking(false).register(selector, SelectionKey.OP_WRITE);
            ByteBuffer all = ByteBuffer.allocate(1_000_000);
            Future<byte[]> reader = Scenario.inThread(
                    () -> connection.server().socket().getInputStream().readNBytes(all.capacity()));
            while (all.hasRemaining()) {
                selector.select(key -> {});
                connection.client().write(all);
            }
            assertThat(reader.get()).hasSize(all.capacity());
        }
    })),
    SLEEP_NEITHER_GIVES_NOR_TAKES_A_PERMIT(() -> {
        LockSupport.parkNanos(1);
        TimeUnit.MINUTES.sleep(1);
        assertThat(timeOfPark()).isGreaterThanOrEqualTo(Duration.ofMinutes(1));
        LockSupport.unpark(Thread.currentThread());
        TimeUnit.MINUTES.sleep(1);
        HandOver.withoutJump(Limit::timeOfPark);
    }),
    UNSEEN_WAIT_IS_NOT_SKIPPED_AND_IS_NAMED(() -> HandOver.withoutJump(() -> {
        // The threads of such a group wait in native code, as those of Netty's native transports do.
        AsynchronousChannelGroup group = AsynchronousChannelGroup.withFixedThreadPool(1, Thread::new);
        try {
            String obstacle = "";
            while (!obstacle.contains(" has waited in sun.nio.ch.")) {
                Thread.sleep(50);
                obstacle = Agent.takeObstacle();
            }
        } finally {
            group.shutdownNow();
        }
    })),
    OTHER_AGENTS_STILL_WORK(() -> {
        // Mockito transforms the final class again, and must not undo what the agent has done to it.
        Napper mock = Mockito.mock(Napper.class);
        assertThat(Mockito.mockingDetails(mock).isMock()).isTrue();
        assertThat(new Napper().nap()).isTrue();
        assertThat(new String(RT.getAgent().getExecutionData(false), StandardCharsets.ISO_8859_1))
                .contains("Limit$Napper");
    }),
    CHILD_PROCESS_KEEPS_REAL_TIME(() -> HandOver.withoutJump(
            () -> assertThat(new ProcessBuilder(java(), "-version").start().waitFor(1, TimeUnit.MINUTES))
                    .isTrue())),
    ANSWER_OF_OTHER_PROCESS_IS_AWAITED(() -> {
        InetSocketAddress echo =
                new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.getInteger(SkippedTimeTest.ECHO_PORT));
        try (SocketChannel client = SocketChannel.open(echo);
                Selector selector = Selector.open()) {
            client.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            client.write(ByteBuffer.allocate(1));
            HandOver.withoutJump(() -> assertThat(selector.select()).isOne());
            assertThat(client.read(ByteBuffer.allocate(1))).isOne();
            assertThat(Agent.takeOtherServers()).containsExactly(echo);
            LongWait.SLEEP.run();
        }
    }),

    STORES_COUNT_AS_CHANGEABLE_FILES_AND_LOGS_DO_NOT(() -> {
        Path folder = Files.createTempDirectory(Path.of("target"), "stores").toAbsolutePath();
        Path database = Files.createFile(folder.resolve("shop.db"));
        Path text = Files.writeString(folder.resolve("stock.txt"), "4711");
        Path log = Files.writeString(folder.resolve("shop.log"), "started");
        assertThat(Files.readString(text)).isEqualTo("4711");
        assertThat(new NativeDriver().connect("jdbc:sqlite:" + database + "?mode=rw", new Properties()))
                .isNull();
        assertThat(Agent.takeChangeableFiles())
                .contains(database.toString(), text.toString())
                .doesNotContain(log.toString());
    });

    private final Scenario steps;

    Limit(Scenario steps) {
        this.steps = steps;
    }

    static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    private static Duration timeOfPark() {
        long beginNanos = System.nanoTime();
        LockSupport.parkNanos(TimeUnit.MINUTES.toNanos(1));
        return Duration.ofNanos(System.nanoTime() - beginNanos);
    }

    @Override
    public void run() throws Exception {
        steps.run();
    }

    static final class Napper {
        boolean nap() throws InterruptedException {
            Thread.sleep(TimeUnit.HOURS.toMillis(1));
            return true;
        }
    }
}
