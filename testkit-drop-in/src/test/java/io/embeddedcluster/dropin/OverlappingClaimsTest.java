package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import java.time.Duration;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** Two replicas claim rows with one statement. Most of their statements find no row. */
@Timeout(600)
@Tag("explores")
@Tag("comparison")
@Isolated("an exploration closes contexts in Spring's cache, which all classes of a JVM share")
class OverlappingClaimsTest {

    private static String summary(Class<?> testCase) {
        return Build.of(
                        testCase,
                        Map.of(
                                "embeddedcluster.explore",
                                "true",
                                "embeddedcluster.explore.also",
                                "second-replica",
                                "embeddedcluster.explore.seconds",
                                "300",
                                ExplorationSpec.CASES,
                                "^second-replica at the middle UPDATE jobs$"))
                .summary();
    }

    @Test
    void claimWithoutALockIsFound() {
        assertThat(summary(UnlockedTestCase.class)).contains(" 1 with a bug", "DOUBLED");
    }

    @Test
    void claimWithALockPasses() {
        assertThat(summary(LockedTestCase.class)).contains(" 0 with a bug, 0 not judged", "passed: second-replica");
    }

    @EnableScheduling
    static class Mailer {
        @Autowired
        DataSource database;

        @Value("${lock:}")
        String lock;

        /** The first claim must not race with the insert of the test, so that each run claims the jobs in the same call. */
        @Scheduled(initialDelay = 2_000, fixedDelay = 500)
        void mailOpenJobs() {
            JdbcTemplate jdbc = new JdbcTemplate(database);
            String claim =
                    "update jobs set is_claimed = true where item in (select item from jobs where not is_claimed limit 5 "
                            + lock + ") returning item";
            jdbc.queryForList(claim, String.class).forEach(item -> jdbc.update("insert into mails values (?)", item));
        }
    }

    static class Database {
        @Bean
        DataSource dataSource(@Value("${url}") String url) {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(url);
            pool.setUsername("test");
            pool.setPassword("test");
            return pool;
        }
    }

    @Testcontainers
    @SpringBootTest(classes = {Mailer.class, Database.class})
    static class UnlockedTestCase {
        @Container
        static final PostgreSQLContainer<?> POSTGRES =
                new PostgreSQLContainer<>("postgres:14").withInitScript("claimed.sql");

        @DynamicPropertySource
        static void connect(DynamicPropertyRegistry properties) {
            properties.add("url", POSTGRES::getJdbcUrl);
        }

        @Test
        void eachJobIsMailedOnce(@Autowired DataSource database) {
            JdbcTemplate jdbc = new JdbcTemplate(database);
            jdbc.update("insert into jobs (item) values ('coat'), ('hat')");

            await().pollDelay(Duration.ofSeconds(5))
                    .untilAsserted(() -> assertThat(jdbc.queryForList("select item from mails", String.class))
                            .containsExactlyInAnyOrder("coat", "hat"));
        }
    }

    @TestPropertySource(properties = "lock=for update skip locked")
    static class LockedTestCase extends UnlockedTestCase {}
}
