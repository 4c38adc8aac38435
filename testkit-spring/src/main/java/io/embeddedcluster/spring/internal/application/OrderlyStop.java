package io.embeddedcluster.spring.internal.application;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.springframework.context.Lifecycle;
import org.springframework.context.LifecycleProcessor;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.GenericApplicationListenerAdapter;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.ResolvableType;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.test.util.AopTestUtils;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Stops the running lifecycle beans of an application once, and starts them again. Spring's own processor decides the order. The beans of the test go on,
 * and so do the clients and the web server, which the test shares with the application.
 *
 * <p>The fault holds a message back until the test has sent its input and waits for the result. Then the beans stop. The message arrives just
 * before the first listener container stops. {@code ContextDeployments} has the times.
 *
 * <p>Threading: the thread of a fault.
 */
final class OrderlyStop extends DefaultLifecycleProcessor {

    /** A container for Redis's channels can have listeners of the test, and each stop of it loses messages. */
    private static final List<String> SHARED_WITH_TEST = List.of(
            "org.springframework.kafka.core.ProducerFactory",
            "org.springframework.kafka.core.KafkaOperations",
            "org.springframework.amqp.rabbit.connection.ConnectionFactory",
            "org.springframework.amqp.core.AmqpTemplate",
            "org.springframework.amqp.core.AsyncAmqpTemplate",
            "jakarta.jms.ConnectionFactory",
            "org.springframework.data.redis.connection.RedisConnectionFactory",
            "org.springframework.data.redis.listener.RedisMessageListenerContainer");

    /** Spring Boot's own lifecycle beans serve the web server and the connection pools. */
    private static final List<String> SHARED_PACKAGES =
            List.of("org.springframework.boot.", "org.springframework.http.", "org.springframework.web.");

    /** With one of these settings, a shutdown lets an executor work until its bean is destroyed. */
    private static final List<String> LATE_SHUTDOWN =
            List.of("waitForTasksToCompleteOnShutdown", "acceptTasksAfterContextClose");

    private final ApplicationBeans beans;
    private final Map<String, LifecycleStep> steps = new LinkedHashMap<>();

    /** @param lastWork runs once: before the first listener stops, or without listeners after the first bean of the application */
    OrderlyStop(ApplicationBeans beans, Runnable lastWork) {
        this.beans = beans;
        setBeanFactory(beans.factory());
        takeTimeoutOfContext();
        AtomicBoolean hasRun = new AtomicBoolean();
        Runnable once = () -> {
            if (!hasRun.getAndSet(true)) {
                lastWork.run();
            }
        };
        List<Lifecycle> listeners =
                listenersOf(beans).filter(Lifecycle::isRunning).toList();
        List<String> shared = beans.namesOf(SHARED_WITH_TEST).toList();
        super.getLifecycleBeans().forEach((name, bean) -> {
            List<Lifecycle> parts = shared.contains(name) || beans.isOfTest(name) ? List.of() : runningParts(bean);
            steps.put(
                    name,
                    new LifecycleStep(
                            getPhase(bean),
                            parts,
                            parts.stream().anyMatch(listeners::contains) ? once : () -> {},
                            listeners.isEmpty() && !parts.isEmpty() && beans.isOwn(name) ? once : () -> {}));
        });
    }

    // Reference spring#restarts: when the fault comes | An exploration tries it while a message is on its way to a
    // listener. If your application has its own `Lifecycle` beans, the fault also comes while the application writes to
    // a server
    // Reference spring#restarts: your application listens for `ContextClosedEvent` | The testkit does not try this
    // fault, because its restart does not publish the event, and your shutdown code would not run
    /** {@return whether an application has parts to stop, and needs no event for this} The event would close the context of the test. */
    static boolean suits(ApplicationBeans beans) {
        return (hasOwnParts(beans) || listenersOf(beans).findAny().isPresent())
                && beans.eventListeners().stream()
                        .filter(listener -> beans.isOwn(ApplicationBeans.handlerOf(listener)))
                        .noneMatch(listener -> new GenericApplicationListenerAdapter(listener)
                                .supportsEventType(ResolvableType.forClass(ContextClosedEvent.class)));
    }

    static boolean hasOwnParts(ApplicationBeans beans) {
        return beans.namesOf(Lifecycle.class).anyMatch(beans::isOwn);
    }

    /** {@return the application's listener containers for Kafka, RabbitMQ, JMS and the streams of Redis} */
    static Stream<Lifecycle> listenersOf(ApplicationBeans beans) {
        Stream<Lifecycle> ofStreams = beans.namesOf(
                        List.of("org.springframework.data.redis.stream.StreamMessageListenerContainer"))
                .filter(name -> !beans.isOfTest(name))
                .flatMap(name -> Stream.ofNullable(beans.factory().getSingleton(name)))
                .filter(Lifecycle.class::isInstance)
                .map(Lifecycle.class::cast);
        return Stream.concat(beans.containers().ofApplication().stream(), ofStreams);
    }

    private void takeTimeoutOfContext() {
        if (beans.factory().getSingleton(AbstractApplicationContext.LIFECYCLE_PROCESSOR_BEAN_NAME)
                        instanceof DefaultLifecycleProcessor ofContext
                && ReflectionTestUtils.getField(ofContext, "timeoutPerShutdownPhase") instanceof Long millis) {
            setTimeoutPerShutdownPhase(millis);
        }
    }

    // Reference spring#restarts: what stops | the `Lifecycle` beans, including the listeners for Kafka, RabbitMQ, JMS
    // and Redis streams. They stop in the order of Spring's phases and dependencies, and start again after three
    // seconds. A bean or listener that was not running before the fault stays stopped
    // Reference spring#restarts: what keeps running | the web server, clients such as Kafka producers, the listeners
    // for Redis channels, an executor that waits for its tasks on shutdown, and [the beans that belong to the
    // test](#beans-of-the-test)
    private List<Lifecycle> runningParts(Lifecycle bean) {
        Object target = AopTestUtils.getUltimateTargetObject(bean);
        // The processor of the context is a lifecycle bean too, and would stop all beans.
        if (target instanceof LifecycleProcessor
                || SHARED_PACKAGES.stream().anyMatch(target.getClass().getName()::startsWith)
                || shutsDownLate(target)) {
            return List.of();
        }
        ListenerContainers containers = beans.containers();
        return ListenerContainers.ofRegistry(target).orElse(List.of(bean)).stream()
                .filter(part -> part.isRunning() && !containers.isOfTest(part))
                .toList();
    }

    private static boolean shutsDownLate(Object bean) {
        return bean instanceof ExecutorConfigurationSupport
                && LATE_SHUTDOWN.stream()
                        .filter(name -> ReflectionUtils.findField(ExecutorConfigurationSupport.class, name) != null)
                        .anyMatch(name -> Boolean.TRUE.equals(ReflectionTestUtils.getField(bean, name)));
    }

    @Override
    protected Map<String, Lifecycle> getLifecycleBeans() {
        return new LinkedHashMap<>(steps);
    }

    // Reference spring#restarts: a bean does not work after `stop()` and a second `start()` | This is not a bug,
    // because production never starts a stopped bean again. To recognize such a bean, the testkit restarts the beans
    // first, and then runs the test. If the test fails then too, the testkit [reports no
    // bug](../explore-results.md#not-judged)
    // Reference spring#restarts: the `start()` of a bean throws, or its `stop()` takes longer than
    // `spring.lifecycle.timeout-per-shutdown-phase` | The testkit aborts this run of the test, reports no bug, and
    // lists the run under ["no result"](../explore-results.md#not-judged)
    /**
     * Starts the stopped beans.
     *
     * @throws IllegalStateException if a bean cannot start, or has not stopped. Production never starts such a bean again, so the run shows nothing
     */
    void startAgain() {
        List<String> unstopped = steps.entrySet().stream()
                .filter(step -> !step.getValue().hasStopped())
                .map(Map.Entry::getKey)
                .toList();
        try {
            start();
        } catch (RuntimeException refusal) {
            throw new IllegalStateException(
                    "a bean cannot start again after its stop, which only this fault asks of it: "
                            + refusal.getMessage(),
                    refusal);
        }
        if (!unstopped.isEmpty()) {
            throw new IllegalStateException("the beans " + unstopped
                    + " have not stopped (expected: a stop within the timeout of their phase)");
        }
    }
}
