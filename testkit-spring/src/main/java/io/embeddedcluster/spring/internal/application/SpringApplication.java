package io.embeddedcluster.spring.internal.application;

import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import io.embeddedcluster.spring.internal.database.DataSourceSettings;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContext;

/** The application context of a test, as an exploration sees it. */
final class SpringApplication extends HostedApplication {
    private final TestContext test;

    /** A new {@link ApplicationBeans} reads the annotations of all beans. Each run of an exploration needs the beans many times. */
    private volatile @Nullable ApplicationBeans lastBeans;

    SpringApplication(TestContext test) {
        this.test = test;
    }

    @Override
    public Optional<String> obstacle() {
        return Optional.of(
                        "the context has no listener container for Kafka, RabbitMQ or JMS that the testkit can stop; it leaves out the listeners of tests and of Spring Cloud Stream")
                .filter(any -> beans().containers().ofApplication().isEmpty());
    }

    @Override
    public boolean hasOnlyListenersOfTest() {
        ListenerContainers containers = beans().containers();
        return !containers.all().isEmpty() && containers.ofApplication().isEmpty();
    }

    /**
     * The second step of a kill. Before it, the fault cuts all clients off from all servers. After it, the servers expel the consumers and abort
     * open transactions, and the returned function starts the listener containers again.
     */
    @Override
    public Runnable kill(boolean dropsUnsentRecords) {
        Replacement.requireFirstContext(test);
        return killListeners(dropsUnsentRecords);
    }

    // Reference spring#kills: The crash does not stop everything. A JMS listener still finishes its present message,
    // and Kafka Streams, Spring Cloud Stream and your own threads go on.
    // Reference spring#kills: The beans keep the values of their fields, and executors keep their tasks. To test a
    // crash that loses this state too, use the fault [`replace-context`](#a-new-context).
    // Reference spring#kills: If your application is in `src/main`, the crash stops only its message listeners. The
    // listeners in `src/test` and in [a module of test helpers](exploration.md#modules) keep running.
    private Runnable killListeners(boolean dropsUnsentRecords) {
        ListenerContainers containers = beans().containers();
        List<Lifecycle> running =
                containers.ofApplication().stream().filter(Lifecycle::isRunning).toList();
        ListenerKill.stop(
                running,
                running.stream()
                        .flatMap(container -> containers.partsOf(container).stream())
                        .toList());
        if (dropsUnsentRecords) {
            ListenerKill.resetProducers(test.getApplicationContext());
        }
        return () -> running.forEach(Lifecycle::start);
    }

    private ApplicationBeans beans() {
        ApplicationContext context = test.getApplicationContext();
        ApplicationBeans beans = lastBeans;
        if (beans == null || !beans.context().equals(context)) {
            beans = new ApplicationBeans((ConfigurableApplicationContext) context, test.getTestClass());
            lastBeans = beans;
        }
        return beans;
    }

    @Override
    public boolean canRestart() {
        return OrderlyStop.suits(beans());
    }

    @Override
    public boolean hasOwnLifecycle() {
        return OrderlyStop.hasOwnParts(beans());
    }

    // Reference spring#restarts: a bean has no `stop()`, and keeps work in memory | A real shutdown loses this work.
    // The fault does not reveal this bug, because it calls no `@PreDestroy` method and empties no field
    // Reference spring#restarts: a bean saves its last work only in `@PreDestroy`, and clears its memory in `start()` |
    // You can get a false bug report. This restart does not call `@PreDestroy`, so the work is lost, although a real
    // shutdown would save it
    // Reference spring#restarts: the test calls a stopped bean, which silently drops the call | You can get a false bug
    // report. This is rare, because the testkit usually keeps the test waiting during the restart. It can happen if the
    // test has further threads, or [waits in a way that the testkit cannot extend](exploration.md#the-hold)
    @Override
    public Runnable stop(Runnable lastWork) {
        Replacement.requireFirstContext(test);
        OrderlyStop order = new OrderlyStop(beans(), lastWork);
        order.stop();
        return order::startAgain;
    }

    // Reference spring#a-new-context: the Spring context has a parent context | The testkit does not try this fault
    @Override
    public boolean canBeReplaced() {
        return test.getApplicationContext().getParent() == null;
    }

    // Reference spring#a-new-context: the test is busy when the application should crash, for example because the fault
    // has blocked a request on the thread of the test | The testkit skips the crash in this run, because it replaces
    // the context only while the test waits for a result
    // Reference spring#a-new-context: the application keeps its results only in memory | The testkit reports a bug,
    // because a crash in production would lose these results too
    @Override
    public Runnable end(boolean dropsUnsentRecords) {
        Replacement.requireFirstContext(test);
        return new Replacement(test, beans()).end(() -> killListeners(dropsUnsentRecords));
    }

    @Override
    public boolean hasEnded() {
        return Replacement.hasBegun(test);
    }

    @Override
    public boolean canRunTwice() {
        return new Replica(beans()).suits();
    }

    @Override
    public Runnable startReplica() {
        Replacement.requireFirstContext(test);
        return new Replica(beans()).start(test);
    }

    @Override
    public Set<String> classNames() {
        ApplicationContext context = test.getApplicationContext();
        TestSources ofTests = beans().ofTests();
        return Stream.of(context.getBeanDefinitionNames())
                .flatMap(name ->
                        Stream.<Class<?>>iterate(context.getType(name, false), Objects::nonNull, Class::getSuperclass))
                .distinct()
                .filter(type -> !ofTests.have(type))
                .map(Class::getName)
                .collect(Collectors.toSet());
    }

    @Override
    public boolean hasOwnSources() {
        return beans().ofTests().have(test.getTestClass());
    }

    @Override
    public Set<String> sourcesOfTest() {
        ListenerContainers containers = beans().containers();
        List<String> ofApplication = containers.ofApplication().stream()
                .flatMap(ListenerContainers::sourcesOf)
                .toList();
        return containers.all().stream()
                .flatMap(ListenerContainers::sourcesOf)
                .filter(source -> !ofApplication.contains(source))
                .collect(Collectors.toSet());
    }

    @Override
    public List<String> databaseUrls() {
        return Stream.iterate(test.getApplicationContext(), Objects::nonNull, ApplicationContext::getParent)
                .flatMap(context -> ClusterBeans.ofType(context, DataSource.class.getName()))
                .map(source -> DataSourceSettings.of((DataSource) source).url())
                .toList();
    }

    /** A context with declared clusters closes with them. */
    @Override
    public void close() {
        if (test.hasApplicationContext() && !ClusterBeans.hasWorld(test.getApplicationContext())) {
            test.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
        }
    }

    @Override
    public void closeWithClusters() {
        test.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
    }

    @Override
    public boolean isRunning() {
        return test.hasApplicationContext();
    }

    @Override
    public Map<String, Object> state() {
        return BeanState.of(test.getApplicationContext(), TestCode.of(test.getTestClass()));
    }
}
