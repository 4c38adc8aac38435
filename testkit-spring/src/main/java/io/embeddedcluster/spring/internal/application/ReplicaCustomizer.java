package io.embeddedcluster.spring.internal.application;

import io.embeddedcluster.internal.source.Memory;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Gives a second context the surroundings of the first context: its properties, its servers and databases, and the beans of its test.
 * The second context has no such beans itself. It finds them in the first bean factory, so it neither starts nor closes them.
 *
 * @param identityPrefix empty if the second context succeeds the first context, and so has its identity
 * @param beforeWork runs when the beans of the second context exist, and have not started
 */
record ReplicaCustomizer(
        ApplicationBeans first, String identityPrefix, Consumer<ConfigurableListableBeanFactory> beforeWork)
        implements ContextCustomizer {
    private static final String PACKAGE_OF_CONNECTIONS = "io.embeddedcluster.spring.internal.system";

    /** These beans stand for a server, or create, fill or drop its tables. */
    private static final List<String> OF_SERVERS = List.of(
            "org.testcontainers.lifecycle.Startable",
            "org.springframework.kafka.test.EmbeddedKafkaBroker",
            "org.springframework.boot.autoconfigure.service.connection.ConnectionDetails",
            "javax.sql.DataSource",
            "io.r2dbc.spi.ConnectionFactory",
            "org.springframework.orm.jpa.AbstractEntityManagerFactoryBean",
            "org.springframework.jdbc.datasource.init.DataSourceInitializer",
            "org.springframework.r2dbc.connection.init.ConnectionFactoryInitializer",
            "org.springframework.boot.sql.init.AbstractScriptDatabaseInitializer",
            "org.springframework.boot.autoconfigure.flyway.FlywayMigrationInitializer",
            "org.springframework.boot.flyway.autoconfigure.FlywayMigrationInitializer",
            "liquibase.integration.spring.SpringLiquibase");

    /** These sources describe one context. */
    private static final Set<String> OWN_SOURCES = Set.of("configurationProperties", "server.ports");

    private static final List<String> PORTS = List.of("server.port", "management.server.port");

    // Reference spring#limits-of-the-second-replica: Both contexts run in one JVM, so they share static fields, the
    // process id and the host. If your application takes its identity from one of these, you can get a bug report that
    // does not apply to production.
    /** A deployment gives each replica its own value of these properties. */
    private static final List<String> IDENTITIES = List.of(
            "HOSTNAME",
            "spring.kafka.producer.transaction-id-prefix",
            "spring.kafka.consumer.properties.group.instance.id",
            "spring.jms.client-id");

    @Override
    public void customizeContext(ConfigurableApplicationContext replica, MergedContextConfiguration configuration) {
        copyProperties(replica.getEnvironment().getPropertySources());
        copyConnections(replica.getBeanFactory());
        forwardEvents(replica);
        // A processor without an order runs after the processors that create mocks.
        ((BeanDefinitionRegistry) replica.getBeanFactory())
                .registerBeanDefinition(
                        ClusterBeans.NAME_PREFIX + "sharing",
                        new RootBeanDefinition(BeanFactoryPostProcessor.class, () -> this::share));
    }

    // Reference spring#the-second-replica: properties | They are the same as in the first context, except that the web
    // server takes a free port, and JMX is off
    // Reference spring#the-second-replica: the ids `HOSTNAME`, `spring.jms.client-id`, and Kafka's
    // `transaction-id-prefix` and `group.instance.id` | They get the prefix `second-`, so that the two copies have
    // different identities
    private void copyProperties(MutablePropertySources sources) {
        first.context().getEnvironment().getPropertySources().stream()
                .filter(source -> !OWN_SOURCES.contains(source.getName()))
                .forEach(sources::addLast);
        Environment usual = first.context().getEnvironment();
        Map<String, Object> own = new LinkedHashMap<>();
        own.put("spring.jmx.enabled", "false");
        own.put("spring.application.admin.enabled", "false");
        PORTS.stream()
                .filter(name -> usual.getProperty(name, Integer.class, name.equals(PORTS.get(0)) ? 8080 : 0) > 0)
                .forEach(name -> own.put(name, "0"));
        IDENTITIES.stream()
                .filter(usual::containsProperty)
                .forEach(name -> own.put(name, identityPrefix + usual.getProperty(name)));
        sources.addFirst(new MapPropertySource(ClusterBeans.NAME_PREFIX + "replica", own));
    }

    /** Spring Boot's conditions must see our connection details. The data sources have their links already. */
    private void copyConnections(ConfigurableListableBeanFactory replica) {
        Stream.of(first.factory().getBeanDefinitionNames())
                .filter(name -> name.startsWith(ClusterBeans.NAME_PREFIX))
                .forEach(name -> ((BeanDefinitionRegistry) replica)
                        .registerBeanDefinition(
                                name,
                                ((RootBeanDefinition) first.factory().getMergedBeanDefinition(name))
                                        .cloneBeanDefinition()));
        ((AbstractBeanFactory) first.factory())
                .getBeanPostProcessors().stream()
                        .filter(processor ->
                                processor.getClass().getPackageName().equals(PACKAGE_OF_CONNECTIONS))
                        .forEach(replica::addBeanPostProcessor);
    }

    /** The listeners of the test get the events of both applications, but only one start and one end. */
    private void forwardEvents(ConfigurableApplicationContext replica) {
        SimpleApplicationEventMulticaster ofTest = new SimpleApplicationEventMulticaster();
        first.eventListeners().stream()
                .filter(listener -> first.isOfTest(ApplicationBeans.handlerOf(listener)))
                .forEach(ofTest::addApplicationListener);
        replica.addApplicationListener(event -> {
            if (!(event instanceof ApplicationContextEvent)
                    && !event.getClass().getName().startsWith("org.springframework.boot.")) {
                ofTest.multicastEvent(event);
            }
        });
    }

    // Reference spring#limits-of-the-second-replica: If your test has put values into beans of the application, the
    // second context lacks these values. Put them into [a bean that belongs to the test](#beans-of-the-test), which
    // both contexts share.
    private void share(ConfigurableListableBeanFactory replica) {
        BeanDefinitionRegistry definitions = (BeanDefinitionRegistry) replica;
        sharedNames().filter(definitions::containsBeanDefinition).forEach(definitions::removeBeanDefinition);
        replica.setParentBeanFactory(first.factory());
        definitions.registerBeanDefinition(
                ClusterBeans.NAME_PREFIX + "beforeWork",
                new RootBeanDefinition(SmartInitializingSingleton.class, () -> () -> beforeWork.accept(replica)));
    }

    // Reference spring#the-second-replica: servers, containers, data sources, JPA's `EntityManagerFactory` | The second
    // context uses the objects of the first context. So no SQL script, Flyway or Liquibase runs again
    // Reference spring#the-second-replica: mocks, and [the beans that belong to the test](#beans-of-the-test) | Both
    // contexts share them, so they see the work and the events of both copies
    // Reference spring#the-second-replica: the application's own beans, and all other beans that the contexts do not
    // share | The second context creates its own. Your `ApplicationRunner` and `CommandLineRunner` beans run again,
    // as in production
    /** A processor acts only in its own context. */
    private Stream<String> sharedNames() {
        Set<String> processors = Stream.of(BeanPostProcessor.class, BeanFactoryPostProcessor.class)
                .flatMap(first::namesOf)
                .collect(Collectors.toSet());
        Memory memory = Memory.ofBeans(TestCode.of(first.testClass()));
        Stream<String> ofTest = Stream.of(first.factory().getBeanDefinitionNames())
                .filter(name -> !first.factory().getBeanDefinition(name).isAbstract())
                .filter(name -> name.startsWith(ClusterBeans.NAME_PREFIX)
                        || first.isOfTest(name)
                        || memory.isMockWithoutOriginal(first.factory().getSingleton(name)));
        return Stream.concat(first.namesOf(OF_SERVERS), ofTest).filter(name -> !processors.contains(name));
    }
}
