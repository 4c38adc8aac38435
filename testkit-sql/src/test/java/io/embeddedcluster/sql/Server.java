package io.embeddedcluster.sql;

import io.embeddedcluster.internal.host.live.PortReservation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;

/** A real server from the PATH. It starts at its first use, and ends with this JVM. */
enum Server {
    POSTGRESQL,
    MARIADB,
    MYSQL;

    static final String USER = "shop";
    static final String PASSWORD = "secret-word";

    private static final Map<String, String> ADDRESSES = new LinkedHashMap<>();
    private static final AtomicInteger DATABASE_COUNT = new AtomicInteger();

    /** {@return the URL of a new, empty database} */
    String newDatabase() {
        String name = "shop" + DATABASE_COUNT.incrementAndGet();
        try (Client admin = new Client(url(address(), this == POSTGRESQL ? "postgres" : ""))) {
            admin.run((this == POSTGRESQL ? "create schema " : "create database ") + name);
        }
        return url(
                address(),
                this == POSTGRESQL
                        ? "postgres?currentSchema=" + name
                        : name + "?allowLoadLocalInfile=true&allowMultiQueries=true");
    }

    /** {@return the URL of a standby of PostgreSQL, which has an empty table of orders} */
    static String standby() {
        return POSTGRESQL.url(POSTGRESQL.address("STANDBY", ""), "postgres");
    }

    /**
     * Returns the URL of a PgBouncer with one connection to PostgreSQL.
     *
     * @param poolMode {@code transaction} or {@code session}
     */
    static String pgBouncer(String poolMode) {
        return POSTGRESQL.url(POSTGRESQL.address("PGBOUNCER", POSTGRESQL.address()), poolMode);
    }

    private String url(String address, String database) {
        String url = "jdbc:" + name().toLowerCase(Locale.ROOT) + "://" + address + "/" + database;
        // This server has no TLS, which its driver demands by default.
        return this == MARIADB ? url + (url.contains("?") ? "&" : "?") + "sslMode=disable" : url;
    }

    private String address() {
        return address(name(), "");
    }

    private String address(String kind, String target) {
        synchronized (ADDRESSES) {
            return ADDRESSES.computeIfAbsent(kind, first -> start(kind, target));
        }
    }

    /** The script ends its server when its input ends. */
    private String start(String kind, String target) {
        try (PortReservation port = PortReservation.forProcess(kind, 0)) {
            String address = "127.0.0.1:" + port.address().getPort();
            Path log = Path.of("target", kind + ".log");
            Process script = new ProcessBuilder(
                            "bash",
                            "src/test/native/server",
                            kind,
                            String.valueOf(port.address().getPort()),
                            USER,
                            PASSWORD,
                            target)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            Awaitility.await("the server takes logins; see " + log)
                    .atMost(Duration.ofMinutes(2))
                    .failFast("the server has ended; see " + log, () -> !script.isAlive())
                    .ignoreException(Client.Failure.class)
                    .untilAsserted(() -> new Client(url(address, this == POSTGRESQL ? "postgres" : "")).close());
            return address;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
