package io.embeddedcluster.spring.internal.application;

import io.embeddedcluster.internal.engine.Polling;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.Timer;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ReflectionUtils;

/** The executors and threads of an application: its beans of these types, and such objects in the fields of its own beans. Threading: the thread of a fault. */
final class ApplicationThreads {

    private static final Duration BETWEEN_INTERRUPTS = Duration.ofMillis(20);
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final List<Object> parts;

    // Reference spring#a-new-context: the application starts a thread that no bean keeps in a field, and that does not
    // end with the beans | The testkit cannot find this thread, so the thread goes on beside the new context. You can
    // get a false bug report
    ApplicationThreads(ApplicationBeans beans) {
        List<String> names = List.of(beans.factory().getBeanDefinitionNames());
        Set<Object> ofTest = Collections.newSetFromMap(new IdentityHashMap<>());
        beans.singletons(names.stream().filter(beans::isOfTest)).forEach(ofTest::add);
        parts = Stream.concat(
                        beans.singletons(names.stream()),
                        beans.singletons(names.stream().filter(beans::isOwn)).flatMap(ApplicationThreads::fieldsOf))
                .filter(part -> !ofTest.contains(part))
                .flatMap(part -> part instanceof ExecutorConfigurationSupport
                        ? Stream.ofNullable(ReflectionTestUtils.getField(part, "executor"))
                        : Stream.of(part))
                .toList();
    }

    private static Stream<Object> fieldsOf(Object bean) {
        List<Object> values = new ArrayList<>();
        ReflectionUtils.doWithFields(
                bean.getClass(),
                field -> {
                    if (field.get(bean) instanceof Collection<?> several
                            && several.getClass().getName().startsWith("java.")) {
                        values.addAll(Arrays.asList(several.toArray()));
                    } else {
                        values.add(field.get(bean));
                    }
                },
                field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible());
        return values.stream().filter(Objects::nonNull);
    }

    /** Drops the waiting tasks, and interrupts the running tasks. */
    void dropTasks() {
        ofType(ExecutorService.class).forEach(ExecutorService::shutdownNow);
        ofType(Timer.class).forEach(Timer::cancel);
    }

    // Reference spring#a-new-context: an executor or a thread in a bean's field ignores its interrupts for 30 s | The
    // testkit cannot end the old application. It aborts this run of the test, and lists it under ["no
    // result"](../explore-results.md#not-judged)
    /** @throws IllegalStateException if a thread goes on, because the run would then have two applications */
    void awaitEnd() {
        if (!Polling.askEvery(
                BETWEEN_INTERRUPTS,
                "the threads of the application have ended",
                LIMIT,
                this::interruptOrHaveEnded,
                Boolean::booleanValue)) {
            throw new IllegalStateException("a thread of the old context has not ended within " + LIMIT.toSeconds()
                    + " s (expected: threads that end at an interrupt, or with their bean)");
        }
    }

    /** The common pool of the JDK ignores a shutdown. */
    private boolean interruptOrHaveEnded() {
        ofType(Thread.class).forEach(Thread::interrupt);
        return ofType(Thread.class).noneMatch(Thread::isAlive)
                && ofType(ExecutorService.class)
                        .filter(ExecutorService::isShutdown)
                        .allMatch(ExecutorService::isTerminated);
    }

    private <T> Stream<T> ofType(Class<T> type) {
        return parts.stream().filter(type::isInstance).map(type::cast);
    }
}
