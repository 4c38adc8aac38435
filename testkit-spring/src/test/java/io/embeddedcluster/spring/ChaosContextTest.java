package io.embeddedcluster.spring;

import static io.embeddedcluster.fault.FaultKind.WRONG_CLOCK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.rabbitmq.client.Channel;
import com.zaxxer.hikari.HikariDataSource;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.unscanned.ScriptOfTheClass;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.junit.ChaosTest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Each run of a chaos test has a new application, with new clusters and a new database. */
@Isolated
@Tag("versions")
class ChaosContextTest {

    private static final String PARALLEL = "junit.jupiter.execution.parallel.enabled";

    @Configuration(proxyBeanMethods = false)
    static class Orders {

        /** This database would outlast its context. */
        @Bean
        HikariDataSource pool() {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl("jdbc:h2:mem:chaos-orders;DB_CLOSE_DELAY=-1");
            pool.setUsername("sa");
            return pool;
        }

        @Bean
        JdbcTemplate sql(DataSource pool) {
            JdbcTemplate sql = new JdbcTemplate(pool);
            sql.execute("create table if not exists orders (item varchar(9))");
            return sql;
        }
    }

    @SpringJUnitConfig(Orders.class)
    @DirtiesContext
    @EmbeddedCluster(topics = @Topic(name = "orders"))
    @EmbeddedRabbit(nodes = 1, queues = @RabbitQueue(name = "mails"))
    abstract static class OneOrder {

        @Autowired
        JdbcTemplate sql;

        void place(KafkaProducer<String, String> producer, Channel channel) throws Exception {
            assertThat(producer.send(new ProducerRecord<>("orders", "coat"))
                            .get()
                            .offset())
                    .isZero();
            assertThat(channel.messageCount("mails")).isZero();
            channel.confirmSelect();
            channel.basicPublish("", "mails", null, new byte[1]);
            channel.waitForConfirmsOrDie(30_000);
            sql.update("insert into orders values ('coat')");
            assertThat(sql.queryForList("select item from orders")).hasSize(1);
        }

        @ChaosTest(runs = 2, everyMillis = 5, faults = WRONG_CLOCK, shrinkSeconds = 0)
        void inAStorm(Cluster cluster, KafkaProducer<String, String> producer, Channel channel, Storm storm)
                throws Exception {
            place(producer, channel);
            cluster.await().until("a fault has come and gone", () -> !storm.lastsFor(1));
        }
    }

    static class NeighboursTestCase extends OneOrder {

        @Test
        void before(KafkaProducer<String, String> producer, Channel channel) throws Exception {
            place(producer, channel);
        }

        @Test
        void later(KafkaProducer<String, String> producer, Channel channel) throws Exception {
            place(producer, channel);
        }
    }

    @Test
    void noRunMeetsTheDataOfAnotherRunOrTest() {
        Events tests = run(NeighboursTestCase.class, false);

        assertThat(failures(tests)).isEmpty();
        tests.assertStatistics(statistics -> statistics.succeeded(4));
    }

    @Isolated
    static class IsolatedTestCase extends OneOrder {}

    static class ParallelTestCase extends OneOrder {}

    @Test
    void parallelTestsKeepTheirContextUnlessTheClassIsIsolated() {
        run(IsolatedTestCase.class, true).assertStatistics(statistics -> statistics.succeeded(2));
        assertShared(run(ParallelTestCase.class, true), "(expected: @Isolated on the class)");
    }

    static class FilledOnceTestCase extends OneOrder {

        @BeforeAll
        static void fill(@Autowired JdbcTemplate sql) {
            sql.execute("create table customers (name varchar(9))");
        }
    }

    @Test
    void setupOfTheClassKeepsItsContext() {
        assertShared(run(FilledOnceTestCase.class, false), "the method fill uses");
    }

    @ScriptOfTheClass
    static class ScriptTestCase extends OneOrder {}

    @Test
    void scriptOfTheClassKeepsItsContext() {
        assertShared(run(ScriptTestCase.class, false), "@Sql has the phase BEFORE_TEST_CLASS");
    }

    @AfterEach
    void dropDatabase() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:chaos-orders", "sa", "")) {
            connection.createStatement().execute("shutdown");
        }
    }

    private static void assertShared(Events tests, String sign) {
        tests.assertStatistics(statistics -> statistics.succeeded(1).failed(1));
        assertThat(failures(tests).get(0).getSuppressed())
                .anySatisfy(note -> assertThat(note).hasMessageContaining(sign));
    }

    private static List<Throwable> failures(Events tests) {
        return tests.failed()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow())
                .toList();
    }

    private static Events run(Class<?> testCase, boolean isParallel) {
        return EngineTestKit.engine("junit-jupiter")
                .configurationParameter(PARALLEL, Boolean.toString(isParallel))
                .configurationParameter(
                        "junit.jupiter.testmethod.order.default", MethodOrderer.MethodName.class.getName())
                .selectors(selectClass(testCase))
                .execute()
                .testEvents();
    }
}
