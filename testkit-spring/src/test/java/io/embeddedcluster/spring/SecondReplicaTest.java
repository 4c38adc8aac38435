package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.World;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.DataSourceInitializer;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;

/** A plain test injects {@code second-replica}. */
@Timeout(120)
@Tag("slow")
class SecondReplicaTest {

    private static final String WRITE = "PRODUCE of topic parcels by any client";

    @Nested
    @DirtiesContext
    @SpringBootTest(classes = {Shop.class, Database.class, Observer.class})
    @EmbeddedCluster(topics = {@Topic(name = "orders"), @Topic(name = "parcels")})
    class WithTheSameGroup {

        @Test
        void replicaSharesServersDataAndBeansOfTheTestAndCloses(
                World world,
                Cluster kafka,
                @Autowired Observer observer,
                @Autowired DataSource database,
                @Autowired KafkaTemplate<String, String> orders) {
            JdbcTemplate jdbc = new JdbcTemplate(database);
            jdbc.update("insert into stock values ('a hat')");
            Fault replica = world.faults().at(WRITE).inject("second-replica");

            orders.send("orders", "a coat").join();

            world.await().until("the second replica has closed", () -> observer.events.contains("closed"));
            world.await().until("the parcel has come", () -> !observer.parcels.isEmpty());
            assertThat(replica.timesFired()).isOne();
            assertThat(observer.events).containsExactlyInAnyOrder("ready", "announced", "announced", "closed");
            assertThat(observer.clusters).containsExactly(kafka, kafka);
            assertThat(observer.parcels).containsExactly("a coat");
            assertThat(jdbc.queryForList("select * from stock", String.class)).containsExactly("a hat");
        }
    }

    @Nested
    @DirtiesContext
    @SpringBootTest(
            classes = {Shop.class, Observer.class},
            properties = "shop.group=test-${random.uuid}")
    @EmbeddedCluster(topics = {@Topic(name = "orders"), @Topic(name = "parcels")})
    class WithARandomGroup {

        @Test
        void faultFailsWithTheReasonAndClosesTheReplica(
                World world, @Autowired Observer observer, @Autowired KafkaTemplate<String, String> orders) {
            Fault replica = world.faults().at(WRITE).inject("second-replica");

            orders.send("orders", "a coat").join();
            world.await().until("the second replica has closed", () -> observer.events.contains("closed"));

            assertThatIllegalStateException()
                    .isThrownBy(replica::close)
                    .withMessageContaining("only the second replica listens to [test-");
        }
    }

    @Nested
    @DirtiesContext
    @SpringBootTest(classes = Idle.class)
    @EmbeddedCluster
    class WithoutWorkOfItsOwn {

        @Test
        void faultIsRefused(World world) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> world.faults().at(WRITE).inject("second-replica"));
        }
    }

    @EnableAutoConfiguration
    static class Idle {}

    record Announcement() {}

    @EnableAutoConfiguration
    static class Shop implements DisposableBean {
        @Autowired
        KafkaTemplate<String, String> parcels;

        @Autowired
        ApplicationEventPublisher events;

        private final Observer observer;

        Shop(Observer observer, Cluster kafka) {
            this.observer = observer;
            observer.clusters.add(kafka);
        }

        @KafkaListener(groupId = "${shop.group:shipper}", topics = "orders")
        void ship(String order) {
            parcels.send("parcels", order).join();
        }

        @EventListener(ApplicationReadyEvent.class)
        void announce() {
            events.publishEvent(new Announcement());
        }

        @Override
        public void destroy() {
            observer.events.add("closed");
        }
    }

    static class Database {
        @Bean
        DataSource dataSource() {
            return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1", "sa", "");
        }

        @Bean
        DataSourceInitializer schema(DataSource database) {
            String script = "drop table if exists stock; create table stock (item varchar(20));";
            DataSourceInitializer schema = new DataSourceInitializer();
            schema.setDataSource(database);
            schema.setDatabasePopulator(
                    new ResourceDatabasePopulator(new ByteArrayResource(script.getBytes(StandardCharsets.UTF_8))));
            return schema;
        }
    }

    @TestComponent
    static class Observer {
        final List<String> events = new CopyOnWriteArrayList<>();
        final List<String> parcels = new CopyOnWriteArrayList<>();
        final List<Cluster> clusters = new CopyOnWriteArrayList<>();

        /** A second copy would have a group of its own, and so would get each parcel too. */
        @KafkaListener(groupId = "observer-${random.uuid}", topics = "parcels")
        void collect(String parcel) {
            parcels.add(parcel);
        }

        @EventListener(ApplicationReadyEvent.class)
        void noteStart() {
            events.add("ready");
        }

        @EventListener(Announcement.class)
        void noteAnnouncement() {
            events.add("announced");
        }
    }
}
