package io.embeddedcluster.spring;

import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContext;

/** The application context of a test, as an exploration sees it. */
final class SpringApplication extends HostedApplication {
    private final TestContext test;

    SpringApplication(TestContext test) {
        this.test = test;
    }

    private ListenerContainers containers() {
        return new ListenerContainers(test.getApplicationContext(), ofTests());
    }

    private TestSources ofTests() {
        return new TestSources(test.getApplicationContext(), test.getTestClass());
    }

    @Override
    public Optional<String> obstacle() {
        return Optional.of(
                        "the context has no listener container for Kafka, RabbitMQ or JMS that the testkit can stop; it leaves out the listeners of tests and of Spring Cloud Stream")
                .filter(any -> containers().ofApplication().isEmpty());
    }

    @Override
    public boolean hasOnlyListenersOfTest() {
        ListenerContainers containers = containers();
        return !containers.all().isEmpty() && containers.ofApplication().isEmpty();
    }

    @Override
    public Runnable kill(boolean dropsUnsentRecords) {
        ListenerContainers containers = containers();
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

    /** The class path may lack the module of a system. */
    @Override
    public void noteSenders(RunningCluster cluster, Predicate<String> isClassOfTest) {
        TemplateSenders templates = new TemplateSenders(
                test.getApplicationContext(), ClusterParts.of(cluster).senders(), isClassOfTest, ofTests());
        switch (cluster.getClass().getSimpleName()) {
            case "Cluster" -> templates.watchKafka();
            case "RabbitCluster" -> templates.watchRabbit();
            case "JmsCluster" -> templates.watchJms();
            default -> {}
        }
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
}
