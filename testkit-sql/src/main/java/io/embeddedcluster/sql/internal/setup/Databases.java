package io.embeddedcluster.sql.internal.setup;

import io.embeddedcluster.sql.internal.engine.Database;
import io.embeddedcluster.sql.internal.engine.DatabaseUrl;
import io.embeddedcluster.sql.internal.engine.Login;
import io.embeddedcluster.sql.internal.memory.MemoryServer;
import io.embeddedcluster.sql.internal.server.PostgresServer;
import io.embeddedcluster.sql.internal.wire.OwnPostgres;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Finds or creates the database behind a link. Threading: any thread but an event loop. */
public final class Databases {
    private static final AtomicLong NUMBERS = new AtomicLong();

    private static @Nullable Login shared;

    private Databases() {}

    /**
     * Returns the database of a URL. The link of a container is left out, so that no request passes two links.
     *
     * @throws IllegalArgumentException if the URL is wrong, or if H2 refuses the login
     */
    public static Database at(String url, String user, String password) {
        if (MemoryServer.accepts(url)) {
            return inMemory(url, user, password);
        }
        DatabaseUrl given = new DatabaseUrl(url);
        Optional<Database> ofContainer = ContainerDatabase.behind(given).map(ContainerDatabase::database);
        DatabaseUrl direct = ofContainer
                .map(known -> new DatabaseUrl(given.at(known.login().url().address())))
                .orElse(given);
        return new Database(
                new Login(direct, user, password),
                ofContainer.filter(Database::isFresh).isPresent(),
                () -> {},
                ofContainer.flatMap(Database::own));
    }

    private static Database inMemory(String url, String user, String password) {
        try {
            MemoryServer server = new MemoryServer(url, user, password);
            return new Database(
                    new Login(new DatabaseUrl(server.url()), user, password), server.isNew(), server::close);
        } catch (SQLException | IOException e) {
            throw new IllegalArgumentException("H2 cannot open the database: " + Login.withoutSecrets(e));
        }
    }

    // Reference databases#data-between-runs: a database that
    // [`Sql.postgres`](../databases.md#where-the-link-comes-from) starts, or a container that stops with its test class
    // | each run has a new database
    /**
     * Creates a database on the one server of this JVM.
     *
     * @throws IllegalArgumentException if a script fails
     */
    public static Database newPostgres(List<String> scripts) {
        Login admin = sharedPostgres();
        String name = "test" + NUMBERS.incrementAndGet();
        Scripts.run(admin, "create database " + name);
        for (int index = 0; index < scripts.size(); index++) {
            Scripts.run(admin.to(name), "script " + (index + 1), scripts.get(index));
        }
        return new Database(
                admin.to(name),
                true,
                () -> Scripts.run(admin, "drop database if exists " + name + " with (force)"),
                Optional.of(new OwnPostgres("")));
    }

    private static synchronized Login sharedPostgres() {
        if (shared == null) {
            String password = UUID.randomUUID().toString();
            PostgresServer server = PostgresServer.start(
                    new PostgresServer.Setup("test", password, List.of()), List.of("max_connections = 500"));
            shared = new Login(
                    new DatabaseUrl(
                            "jdbc:postgresql://" + server.address() + "/postgres?user=test&password=" + password),
                    "test",
                    password);
        }
        return shared;
    }
}
