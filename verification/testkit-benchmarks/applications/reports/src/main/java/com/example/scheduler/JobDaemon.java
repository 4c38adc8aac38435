package com.example.scheduler;

import jakarta.annotation.PreDestroy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.jdbc.JdbcConnectionDetails;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Runs the jobs of a table when they are due. Its bug: it keeps its one connection even when that is dead, so each
 * later round fails.
 *
 * @see <a href="https://github.com/HexaCluster/pg_dbms_job/issues/5">The report</a>
 */
@SpringBootApplication
@EnableScheduling
class JobDaemon {

    private static final Logger LOG = LoggerFactory.getLogger(JobDaemon.class);
    private static final String RUN_DUE_JOBS = """
            with taken as (delete from jobs where due <= now() returning name)
            insert into runs select name from taken""";

    private final JdbcConnectionDetails server;
    private final boolean corrected;
    private volatile Connection connection;

    JobDaemon(JdbcConnectionDetails server, @Value("${corrected:false}") boolean corrected) {
        this.server = server;
        this.corrected = corrected;
    }

    @Scheduled(fixedDelay = 200)
    void runDueJobs() throws SQLException {
        if (connection == null) {
            connection = connect();
        }
        try (Statement statement = connection.createStatement()) {
            statement.executeUpdate(RUN_DUE_JOBS);
        } catch (SQLException failure) {
            LOG.error("Could not run the jobs: {}", failure.getMessage());
            if (corrected) {
                disconnect();
            }
        }
    }

    @PreDestroy
    void disconnect() {
        JdbcUtils.closeConnection(connection);
        connection = null;
    }

    private Connection connect() throws SQLException {
        Properties settings = new Properties();
        settings.setProperty("user", server.getUsername());
        settings.setProperty("password", server.getPassword());
        settings.setProperty("socketTimeout", "5");
        return DriverManager.getConnection(server.getJdbcUrl(), settings);
    }
}
