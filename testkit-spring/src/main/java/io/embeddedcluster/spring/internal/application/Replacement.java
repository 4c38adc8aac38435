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
 * servers, the data sources and the beans of the test.
 *
 * <p>Before the end, the call of the application hangs. Meanwhile, the application can take further messages, and Kafka's consumer can commit
 * automatically. Then the fault cuts all clients off from the servers, and calls {@link #end}.
 *
 * <p>Some tests cannot work with a new context. An exploration notices this, because such a test also fails if the context is replaced before the
 * test begins.
 *
 * <p>Threading: the thread of a fault.
 */
record Replacement(TestContext test, ApplicationBeans first) {

    /** The name of the attribute that marks a test whose first context has no application any more. */
    private static final String IS_REPLACED = Replacement.class.getName();

    // Reference spring#a-new-context: An exploration tries the fault just before the application writes to a server, or
    // just after a commit or an acknowledgement. The testkit blocks the write, commit or acknowledgement for six
    // seconds, and then crashes the application.
    // Reference spring#a-new-context: For the crash, the testkit [stops the listeners](#kills), drops the tasks of the
    // executors, stops the `Lifecycle` beans, and destroys the beans of your own classes. Their `@PreDestroy` methods
    // run, but can save nothing, because no server is reachable meanwhile.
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

    // Reference spring#a-new-context: The new context uses the servers, the data sources and the mocks of the old
    // context. It also has the same ids, such as `group.instance.id`.
    // Reference spring#a-new-context: the new context cannot start, or listens to another group, topic or queue than
    // the old context | The testkit aborts this run of the test, reports no bug, and lists the run under ["no
    // result"](../explore-results.md#not-judged)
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

    // Reference spring#a-new-context: The testkit injects the beans of the new Spring context into the fields of the
    // test. After the test method, the old and the new context close.
    // Reference spring#a-new-context: the test keeps a bean of the old context in a parameter, in a final field or as a
    // spy. Or a `@BeforeEach` method has put values into a bean of the application | The test depends on the old beans,
    // so its failure proves nothing. The testkit reports no bug, and lists the run as ["not
    // judged"](../explore-results.md#not-judged)
    // Reference spring#a-new-context: the test method copies a bean into a local variable | The variable still has the
    // old bean, so you can get a false bug report. Use the bean through its field
    // Reference spring#a-new-context: the test method itself puts values into a bean | The new bean lacks these values,
    // so you can get a false bug report. Put them into [a bean that belongs to the test](#beans-of-the-test)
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

    // Reference spring#a-new-context: a later fault in the same run of the test should kill, restart or replace the new
    // context | The later fault never fires. The testkit can kill, restart or replace only the original context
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
