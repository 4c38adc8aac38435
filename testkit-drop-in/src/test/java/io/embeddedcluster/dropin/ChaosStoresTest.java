package io.embeddedcluster.dropin;

import static io.embeddedcluster.fault.FaultKind.WRONG_CLOCK;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.junit.ChaosTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.streams.StreamsConfig;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** Each run of a chaos test finds the same data in the stores that outlast its cluster. */
@Isolated
@Tag("comparison")
@Testcontainers
@EmbeddedCluster
@SuppressWarnings("deprecation") // Testcontainers 2 has moved the container.
class ChaosStoresTest {

    @Container
    static final PostgreSQLContainer<?> POSTGRES =
            new PostgreSQLContainer<>("postgres:14").withInitScript("shipments.sql");

    private static JdbcTemplate sql() {
        return new JdbcTemplate(new DriverManagerDataSource(POSTGRES.getJdbcUrl(), "test", "test"));
    }

    @BeforeAll
    static void fill() {
        sql().update("insert into shipments (item) values ('hat')");
    }

    @ChaosTest(runs = 3, everyMillis = 5, faults = WRONG_CLOCK, shrinkSeconds = 0)
    void databaseOfAContainerHasTheRowsOfTheSetup(Cluster cluster, Storm storm) {
        sql().update("insert into shipments (item) values ('coat')");
        cluster.await().until("a fault has come and gone", () -> !storm.lastsFor(1));

        assertThat(sql().queryForList("select item from shipments order by id", String.class))
                .containsExactly("sample", "hat", "coat");
    }

    @ChaosTest(runs = 2, everyMillis = 5, faults = WRONG_CLOCK, shrinkSeconds = 0)
    void defaultFolderOfKafkaStreamsIsEmpty(Cluster cluster, Storm storm) throws IOException {
        StreamsConfig config =
                new StreamsConfig(Map.of("application.id", "shop", "bootstrap.servers", cluster.bootstrapServers()));
        Path store = Path.of(config.getString(StreamsConfig.STATE_DIR_CONFIG), "chaos-store");

        assertThat(store).doesNotExist();
        Files.createDirectories(store);
        cluster.await().until("a fault has come and gone", () -> !storm.lastsFor(1));
    }
}
