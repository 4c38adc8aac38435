package io.embeddedcluster.toy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.ListeningConnector;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.ClassPrepareRequest;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.host.UninterruptibleWait;
import io.embeddedcluster.internal.jvm.ChildJvm;
import io.embeddedcluster.world.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A debugger stops a whole JVM for longer than its waits may last. */
class BreakpointTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Test
    void waitsLeaveOutThePause() throws Exception {
        ListeningConnector debugger = Bootstrap.virtualMachineManager().listeningConnectors().stream()
                .filter(connector -> connector.transport().name().equals("dt_socket"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> arguments = debugger.defaultArguments();
        arguments.get("localAddress").setValue("127.0.0.1");
        arguments.get("timeout").setValue("60000");
        String address = debugger.startListening(arguments);
        Process program = ChildJvm.builder(List.of(
                        "-XX:TieredStopAtLevel=1",
                        "-agentlib:jdwp=transport=dt_socket,address=127.0.0.1"
                                + address.substring(address.lastIndexOf(':')),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName()))
                .start();
        try {
            pauseAtBreakpoint(debugger.accept(arguments));

            assertThat(new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("all waits have passed");
        } finally {
            program.destroyForcibly();
            debugger.stopListening(arguments);
        }
    }

    private static void pauseAtBreakpoint(VirtualMachine jvm) throws InterruptedException {
        ClassPrepareRequest breakpoint = jvm.eventRequestManager().createClassPrepareRequest();
        breakpoint.addClassFilter(Breakpoint.class.getName());
        breakpoint.enable();
        EventSet events = jvm.eventQueue().remove();
        while (events.stream().noneMatch(ClassPrepareEvent.class::isInstance)) {
            events.resume();
            events = jvm.eventQueue().remove();
        }
        assertThat(new CountDownLatch(1).await(TIMEOUT.toMillis() + 100, TimeUnit.MILLISECONDS))
                .isFalse();
        jvm.dispose();
    }

    /** The debugger stops the JVM when it loads this class. */
    static final class Breakpoint {

        private Breakpoint() {}

        static void hit() {}
    }

    static final class Program {

        private Program() {}

        public static void main(String[] arguments) {
            CountDownLatch begun = new CountDownLatch(4);
            CountDownLatch resumed = new CountDownLatch(1);
            try (Toy toy = new Toy(0);
                    World world = World.of(toy)) {
                List<CompletableFuture<Void>> waits = Stream.<Runnable>of(
                                () -> toy.await().atMost(TIMEOUT).until("the end", slowCondition(begun, resumed)),
                                () -> world.await().atMost(TIMEOUT).until("the end", slowCondition(begun, resumed)),
                                () -> {
                                    begun.countDown();
                                    assertThat(Polling.awaitOpen("the end", TIMEOUT, resumed))
                                            .isTrue();
                                },
                                () -> {
                                    begun.countDown();
                                    assertThat(UninterruptibleWait.on(resumed, TIMEOUT))
                                            .isTrue();
                                })
                        .map(wait -> CompletableFuture.runAsync(wait, task -> new Thread(task).start()))
                        .toList();
                toy.await().until("all waits have begun", () -> begun.getCount() == 0);
                Breakpoint.hit();
                resumed.countDown();
                waits.forEach(CompletableFuture::join);
            }
            System.out.println("all waits have passed");
        }

        /** The pause falls into the first question, whose answer is no. */
        private static BooleanSupplier slowCondition(CountDownLatch begun, CountDownLatch resumed) {
            AtomicInteger questions = new AtomicInteger();
            return () -> {
                begun.countDown();
                return UninterruptibleWait.on(resumed, Duration.ofMinutes(1)) && questions.incrementAndGet() > 1;
            };
        }
    }
}
