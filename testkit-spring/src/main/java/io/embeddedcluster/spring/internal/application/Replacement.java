package io.embeddedcluster.spring.internal.application;

import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.support.DependencyInjectionTestExecutionListener;
import org.springframework.util.ReflectionUtils;

/**
 * Ends the application of a test for good, and starts it in a new context. The first context stays open until the end of the test, because it has the
 * servers, the data sources and the beans of the test. Threading: the thread of a fault.
 */
record Replacement(TestContext test, ApplicationBeans first) {

    /** The name of the attribute that marks a test whose first context has no application any more. */
    private static final String IS_REPLACED = Replacement.class.getName();

    /**
     * Ends all work of the application. No server is reachable meanwhile, so the code for an orderly shutdown saves nothing.
     *
     * @param killListeners ends the listener containers
     * @return a function that starts the new context
     */
    Runnable end(Runnable killListeners) {
        test.setAttribute(IS_REPLACED, true);
        Set<String> subscriptions = Replica.subscriptionsOf(first);
        ApplicationThreads threads = new ApplicationThreads(first);
        killListeners.run();
        threads.dropTasks();
        ListenerKill.runInterrupted(Stream.of(this::destroyOwnBeans));
        threads.awaitEnd();
        return () -> Replica.requireSubscriptions(subscriptions, startSuccessor());
    }

    /** Spring's {@code destroySingleton} would also destroy the beans of the test that use these beans. */
    private void destroyOwnBeans() {
        new OrderlyStop(first, () -> {}).stop();
        Stream.of(first.factory().getBeanDefinitionNames())
                .filter(first::isOwn)
                .forEach(name -> first.singletons(Stream.of(name))
                        .forEach(bean -> first.factory().destroyBean(name, bean)));
    }

    @SuppressWarnings("ReferenceEquality") // only the same object counts
    private ApplicationBeans startSuccessor() {
        ApplicationBeans second = Replica.load(test, new ReplicaCustomizer(first, "", beans -> {}));
        first.context().addApplicationListener(event -> {
            if (event instanceof ContextClosedEvent closing && closing.getApplicationContext() == first.context()) {
                second.context().close();
            }
        });
        if (first.context().isActive()) {
            inject(test.getTestInstance(), second);
        } else {
            second.context().close();
        }
        return second;
    }

    /** A nested test also uses the fields of its enclosing instances. */
    private static void inject(Object instance, ApplicationBeans second) {
        second.factory().autowireBeanProperties(instance, AutowireCapableBeanFactory.AUTOWIRE_NO, false);
        ReflectionUtils.doWithLocalFields(instance.getClass(), field -> {
            if (field.isSynthetic() && field.getName().startsWith("this$") && field.trySetAccessible()) {
                inject(field.get(instance), second);
            }
        });
    }

    static boolean hasBegun(TestContext test) {
        return test.hasAttribute(IS_REPLACED);
    }

    /** @throws IllegalStateException if another fault has replaced the context while this fault waited */
    static void requireFirstContext(TestContext test) {
        if (hasBegun(test)) {
            throw new IllegalStateException(
                    "an earlier fault has replaced the context (expected: no further fault of the context in this test)");
        }
    }

    /** Closes both contexts of a test that has ended, so that the next test gets a whole application. */
    static void closeAfter(TestContext test) {
        if (test.removeAttribute(IS_REPLACED) != null) {
            test.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
            test.setAttribute(DependencyInjectionTestExecutionListener.REINJECT_DEPENDENCIES_ATTRIBUTE, true);
        }
    }
}
