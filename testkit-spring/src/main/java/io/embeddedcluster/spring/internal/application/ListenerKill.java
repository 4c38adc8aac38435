package io.embeddedcluster.spring.internal.application;

import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.test.util.ReflectionTestUtils;

/** Ends the clients of an application context while no server is reachable. Interrupts end each wait for a server. Threading: the thread of a fault. */
final class ListenerKill {
    private static final Duration BETWEEN_INTERRUPTS = Duration.ofMillis(20);
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String KAFKA_LOOP =
            "org.springframework.kafka.listener.KafkaMessageListenerContainer$ListenerConsumer";

    private ListenerKill() {}

    // Reference spring#kills: The testkit stops the listener containers for Kafka, RabbitMQ and JMS in the middle of
    // their work, and starts them again. Meanwhile, all clients lose their connections, including the clients of the
    // test. The servers expel the consumers, and abort open transactions.
    /** Stops containers in the middle of their listeners. An interrupt can make a container forget its consumer and its monitor. */
    static void stop(List<Lifecycle> containers, List<Object> parts) {
        List<Thread> stoppers =
                containers.stream().map(container -> start(container::stop)).toList();
        Polling.await(
                "the containers stop",
                LIMIT,
                () -> containers.stream().noneMatch(Lifecycle::isRunning) || haveEnded(stoppers));
        interruptUntilEnded(
                parts.stream()
                        .filter(Thread.class::isInstance)
                        .map(Thread.class::cast)
                        .toList(),
                stoppers);
        callInterrupted("close", ListenerContainers.instancesOf("org.apache.kafka.clients.consumer.Consumer", parts));
        ListenerContainers.instancesOf(KAFKA_LOOP, parts).forEach(ListenerKill::endMonitor);
    }

    /** The monitor would report a dead consumer to the application, and would keep its thread and the context for ever. */
    private static void endMonitor(Object loop) {
        if (ReflectionTestUtils.getField(loop, "monitorTask") instanceof Future<?> task) {
            task.cancel(true);
        }
        if (Boolean.FALSE.equals(ReflectionTestUtils.getField(loop, "taskSchedulerExplicitlySet"))
                && ReflectionTestUtils.getField(loop, "taskScheduler") instanceof ThreadPoolTaskScheduler own) {
            own.destroy();
        }
    }

    // Reference spring#kills: In the crash, Kafka's producers lose their unsent records. But the test must not lose its
    // input. So if one of the unsent records comes from the test itself, the producers keep all records.
    /** Closes the producers of Kafka with their unsent records. The next send gets a new producer. */
    static void resetProducers(ApplicationContext context) {
        callInterrupted("reset", ClusterBeans.ofType(context, "org.springframework.kafka.core.ProducerFactory"));
    }

    private static void callInterrupted(String method, Stream<Object> clients) {
        runInterrupted(clients.map(client -> () -> ReflectionTestUtils.invokeMethod(client, method)));
    }

    /** Runs each task on a thread of its own, and ends each of its waits at once. */
    static void runInterrupted(Stream<Runnable> tasks) {
        List<Thread> callers = tasks.map(ListenerKill::start).toList();
        interruptUntilEnded(callers, callers);
    }

    /** A client reports each interrupt with an exception, after it has closed. */
    private static Thread start(Runnable task) {
        Thread thread = new Thread(task, "embedded-cluster-kill");
        thread.setUncaughtExceptionHandler((same, interrupted) -> {});
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static void interruptUntilEnded(List<Thread> interrupted, List<Thread> awaited) {
        BooleanSupplier hasEnded = () -> {
            interrupted.forEach(Thread::interrupt);
            return haveEnded(awaited);
        };
        if (!Polling.askEvery(
                BETWEEN_INTERRUPTS, "the clients have ended", LIMIT, hasEnded::getAsBoolean, Boolean::booleanValue)) {
            throw new IllegalStateException(
                    "a client of the application context has not ended within " + LIMIT.toSeconds() + " s");
        }
    }

    private static boolean haveEnded(List<Thread> threads) {
        return threads.stream().noneMatch(Thread::isAlive);
    }
}
