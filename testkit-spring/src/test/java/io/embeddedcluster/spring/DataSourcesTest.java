package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.world.World;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Each kind of {@code DataSource} gets its link without a line in the test. */
@Timeout(120)
@Tag("versions")
@SpringJUnitConfig
@DirtiesContext
@Execution(ExecutionMode.SAME_THREAD)
@EmbeddedCluster(brokers = 1)
class DataSourcesTest {
    @Configuration(proxyBeanMethods = false)
    static class Sources {
        private static <C extends HikariConfig> C inMemory(C config) {
            config.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID());
            config.setDriverClassName("org.h2.Driver");
            config.setUsername("sa");
            return config;
        }

        @Bean
        HikariDataSource lazyPool() {
            return inMemory(new HikariDataSource());
        }

        @Bean
        HikariDataSource runningPool() {
            return new HikariDataSource(inMemory(new HikariConfig()));
        }

        @Bean
        DataSource embedded() {
            return new EmbeddedDatabaseBuilder()
                    .setType(EmbeddedDatabaseType.H2)
                    .generateUniqueName(true)
                    .build();
        }

        /** No test connects to the other databases. */
        @Bean
        DriverManagerDataSource local() {
            return new DriverManagerDataSource("jdbc:postgresql://127.0.0.1:1/shop");
        }

        @Bean
        DriverManagerDataSource remote() {
            return new DriverManagerDataSource("jdbc:postgresql://db.invalid/shop");
        }

        @Bean
        DriverManagerDataSource linkedByTest(World world) {
            return new DriverManagerDataSource(Sql.link(world, "db", "jdbc:mysql://127.0.0.1:1/shop", "", "")
                    .jdbcUrl());
        }
    }

    @ParameterizedTest
    @CsvSource({"lazyPool, datasource-1", "runningPool, datasource-2", "embedded, datasource-3"})
    void answerIsLostBelowThePool(String bean, String link, World world, ApplicationContext context) {
        JdbcTemplate sql = new JdbcTemplate(context.getBean(bean, DataSource.class));
        sql.execute("create table orders (item varchar(9))");
        Sql.linkOf(world, link).faults().commit().once().loseAnswer();

        assertThatThrownBy(() -> sql.update("insert into orders values ('coat')"))
                .isInstanceOf(DataAccessResourceFailureException.class);
        sql.update("insert into orders values ('hat')");
        assertThat(Sql.linkOf(world, link).rows("select item from orders").values())
                .containsExactly("coat", "hat");
        assertThat(JoinedWorld.of(world).links())
                .filteredOn(each -> each.nodes().get(0).name().equals(link))
                .map(each -> ClusterParts.of(each).data().values().orElseThrow())
                .containsExactly(Map.of(new Place(Place.Kind.TABLE, "orders"), List.of("coat", "hat")));
    }

    /** Spring would start without its tables, which production has before the start. */
    @Test
    void loginToH2IsNoMoment(World world) {
        assertThat(JoinedWorld.of(world).links())
                .filteredOn(link -> ClusterParts.of(link).traffic().startsClient("LOGIN"))
                .map(link -> link.nodes().get(0).name())
                .containsExactlyInAnyOrder("db", "datasource-4");
    }

    @Test
    void onlyALocalServerWithoutALinkGetsALink(World world, ApplicationContext context) {
        assertThat(context.getBeansOfType(DriverManagerDataSource.class).values())
                .map(DriverManagerDataSource::getUrl)
                .containsExactly(
                        Sql.linkOf(world, "datasource-4").jdbcUrl(),
                        "jdbc:postgresql://db.invalid/shop",
                        Sql.linkOf(world, "db").jdbcUrl());
    }
}
