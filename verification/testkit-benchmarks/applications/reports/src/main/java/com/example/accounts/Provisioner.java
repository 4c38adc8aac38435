package com.example.accounts;

import jakarta.annotation.PreDestroy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Properties;
import org.postgresql.PGConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.jdbc.JdbcConnectionDetails;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.retry.support.RetryTemplate;

/**
 * Opens an account for each signup, in a background worker that PostgreSQL notifies. Its bug: the worker ends with
 * its connection, and nothing starts it again.
 *
 * @see <a href="https://github.com/element-hq/matrix-authentication-service/issues/2625">The report</a>
 */
@SpringBootApplication
class Provisioner {

    private static final Logger LOG = LoggerFactory.getLogger(Provisioner.class);
    private static final RetryTemplate RETRY = RetryTemplate.builder()
            .withTimeout(Duration.ofMinutes(1))
            .fixedBackoff(500)
            .build();
    private static final String SIGN_UP = """
            with added as (insert into signups values (?) on conflict do nothing)
            select pg_notify('signups', '')""";
    private static final String OPEN_ACCOUNTS = """
            with taken as (update signups set done = true where not done returning name)
            insert into accounts select name from taken""";

    private final JdbcConnectionDetails server;
    private final JdbcTemplate database;
    private final boolean corrected;
    private volatile boolean running = true;

    Provisioner(JdbcConnectionDetails server, JdbcTemplate database, @Value("${corrected:false}") boolean corrected) {
        this.server = server;
        this.database = database;
        this.corrected = corrected;
    }

    void signUp(String name) {
        RETRY.execute(_ -> database.queryForList(SIGN_UP, name));
    }

    @EventListener(ApplicationReadyEvent.class)
    void start() {
        Thread.ofPlatform().name("provisioner").daemon().start(this::run);
    }

    @PreDestroy
    void stop() {
        running = false;
    }

    private void run() {
        try {
            if (corrected) {
                RetryTemplate.builder()
                        .infiniteRetry()
                        .fixedBackoff(500)
                        .build()
                        .execute(_ -> {
                            if (running) {
                                work();
                            }
                            return null;
                        });
            } else {
                work();
            }
        } catch (SQLException failure) {
            LOG.debug("No more notifications", failure);
        }
    }

    private void work() throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute("listen signups");
            statement.executeUpdate(OPEN_ACCOUNTS);
            while (running) {
                boolean notified = connection.unwrap(PGConnection.class).getNotifications(1_000).length > 0;
                // A look without a notification also reveals a connection that died silently.
                if (notified || corrected) {
                    statement.executeUpdate(OPEN_ACCOUNTS);
                }
            }
        }
    }

    private Connection connect() throws SQLException {
        Properties settings = new Properties();
        settings.setProperty("user", server.getUsername());
        settings.setProperty("password", server.getPassword());
        settings.setProperty("socketTimeout", "5");
        return DriverManager.getConnection(server.getJdbcUrl(), settings);
    }
}
