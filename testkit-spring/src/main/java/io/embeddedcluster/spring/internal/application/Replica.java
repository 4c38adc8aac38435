package io.embeddedcluster.spring.internal.application;

import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.SmartContextLoader;
import org.springframework.test.context.TestContext;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ReflectionUtils;

/** Runs the application of a test in a second context, which Spring's cache does not know. Threading: the thread of a fault. */
final class Replica {

    private static final List<String> RUNNERS =
            List.of("org.springframework.boot.ApplicationRunner", "org.springframework.boot.CommandLineRunner");

    /** These customizers select beans. Other customizers, initializers and the methods for dynamic properties can start servers. */
    private static final String SELECTING_BEANS = "org\\.springframework\\.(boot|test)\\.(?!.*DynamicProperties).*";

    private final ApplicationBeans first;
    private final HeldBeans held;
    private Map<String, Object> firstMemory = Map.of();

    Replica(ApplicationBeans first) {
        this.first = first;
        this.held = new HeldBeans(first);
    }

    // Reference spring#limits-of-the-second-replica: Your test never calls the second context. So the fault needs an
    // application that starts work by itself: in a listener, a scheduled task, a lifecycle bean or a runner.
    // Reference spring#limits-of-the-second-replica: The testkit does not try the fault if the test's Spring context
    // has a parent context.
    /** {@return whether a second context would find work by itself} The test calls only the first context. */
    boolean suits() {
        return first.context().getParent() == null && held.areReadable() && findsWork();
    }

    // Reference spring#limits-of-the-second-replica: The fault can reveal a bug in a scheduled job only if the second
    // context runs this job within its first three seconds.
    private boolean findsWork() {
        return OrderlyStop.listenersOf(first).findAny().isPresent()
                || OrderlyStop.hasOwnParts(first)
                || first.namesOf(RUNNERS).anyMatch(first::isOwn)
                || ClusterBeans.ofType(first.context(), ScheduledTaskHolder.class.getName())
                        .anyMatch(holder -> !((ScheduledTaskHolder) holder)
                                .getScheduledTasks()
                                .isEmpty());
    }

    // Reference spring#the-second-replica: The testkit delays one write of the first context, such as an `UPDATE`,
    // until the second context has run for three seconds. The delay lasts at most 20 s. Meanwhile, the second context
    // can do the work that the first context has not finished.
    // Reference spring#the-second-replica: The fault delays one write of the first context. If this write is a
    // PostgreSQL statement in auto-commit mode, it runs at once, and only its commit waits. Meanwhile, the second
    // context sees the rows unchanged. So without `FOR UPDATE`, both copies can claim the same rows, such as open jobs.
    /** {@return a function that closes the second context} The fault calls it when both contexts have done their work. */
    Runnable start(TestContext test) {
        ApplicationBeans second =
                load(test, new ReplicaCustomizer(first, "second-", beans -> firstMemory = held.memoryIn(beans)));
        return () -> {
            ConfigurableApplicationContext context = second.context();
            try (context) {
                requireSubscriptions(subscriptionsOf(first), second);
                OrderlyStop.listenersOf(second).forEach(Lifecycle::stop);
                requireSameMemory(second);
            }
        };
    }

    /** Starts a further context with the configuration of a test. */
    static ApplicationBeans load(TestContext test, ReplicaCustomizer surroundings) {
        Thread.currentThread()
                .setContextClassLoader(surroundings.first().context().getClassLoader());
        return new ApplicationBeans(load(configurationOf(test, surroundings)), test.getTestClass());
    }

    /** No public method returns the configuration of a test, or copies a configuration of an unknown class. */
    private static MergedContextConfiguration configurationOf(TestContext test, ReplicaCustomizer surroundings) {
        Field field = Objects.requireNonNull(
                ReflectionUtils.findField(test.getClass(), null, MergedContextConfiguration.class));
        MergedContextConfiguration original = (MergedContextConfiguration)
                Objects.requireNonNull(ReflectionTestUtils.getField(test, field.getName()));
        Set<ContextCustomizer> customizers = original.getContextCustomizers().stream()
                .filter(customizer -> customizer.getClass().getName().matches(SELECTING_BEANS))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        customizers.add(surroundings);
        MergedContextConfiguration copy = new SpringObjenesis().newInstance(original.getClass());
        ReflectionUtils.doWithFields(
                original.getClass(),
                part -> {
                    ReflectionUtils.makeAccessible(part);
                    part.set(copy, part.get(original));
                },
                part -> !Modifier.isStatic(part.getModifiers()));
        ReflectionTestUtils.setField(copy, "contextCustomizers", customizers);
        ReflectionTestUtils.setField(copy, "contextInitializerClasses", Set.of());
        return copy;
    }

    // Reference spring#second-replica-without-a-result: the second context cannot start, for example because a bean
    // binds a fixed port | let the bean take a free port
    private static ConfigurableApplicationContext load(MergedContextConfiguration configuration) {
        try {
            return (ConfigurableApplicationContext)
                    ((SmartContextLoader) configuration.getContextLoader()).loadContext(configuration);
        } catch (Exception failure) {
            throw new IllegalStateException(
                    "the application cannot start a second time in this JVM: "
                            + NestedExceptionUtils.getMostSpecificCause(failure),
                    failure);
        }
    }

    // Reference spring#second-replica-without-a-result: the second context listens to another group, topic or queue
    // than the first context | give the groups, topics and queues fixed names, without `${random.…}`
    /** A test can give its groups and queues random names. Both contexts then get each message, which they would not in production. */
    static void requireSubscriptions(Set<String> ofFirst, ApplicationBeans second) {
        Set<String> further = subscriptionsOf(second);
        further.removeAll(ofFirst);
        if (!further.isEmpty()) {
            throw new IllegalStateException("only the second replica listens to " + further
                    + " (expected: the same groups, topics and queues in each context of the test)");
        }
    }

    static Set<String> subscriptionsOf(ApplicationBeans beans) {
        return beans.containers().ofApplication().stream()
                .filter(Lifecycle::isRunning)
                .flatMap(container ->
                        Stream.concat(ListenerContainers.sourcesOf(container), ListenerContainers.groupOf(container)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    // Reference spring#second-replica-without-a-result: the test reads a field of a bean, directly or through a
    // controller, or checks a spy. The second context has put a result into its own copy of this bean or spy, which the
    // test cannot see | let the test read its result from a server, a mock or [a bean that belongs to the
    // test](#beans-of-the-test)
    private void requireSameMemory(ApplicationBeans second) {
        Map<String, Object> memory = held.memoryIn(second.factory());
        Optional<String> changed = Stream.concat(memory.keySet().stream(), firstMemory.keySet().stream())
                .filter(place -> !Objects.equals(memory.get(place), firstMemory.get(place)))
                .sorted()
                .findFirst();
        if (changed.isPresent()) {
            throw new IllegalStateException("the test cannot see what the second replica has kept in " + changed.get()
                    + " (expected: results on a server, in a mock, or in a bean of the test)");
        }
    }
}
