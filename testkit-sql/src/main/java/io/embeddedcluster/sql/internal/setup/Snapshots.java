package io.embeddedcluster.sql.internal.setup;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.bridge.LastingDatabases;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.sql.internal.engine.Login;
import java.sql.SQLException;

/**
 * Saves all data of one server that the testkit has created, and names to the {@link LastingDatabases} what a restore has missed. The rows stay in the server,
 * and a new snapshot replaces the last snapshot.
 *
 * <p>Threading: one thread at a time.
 */
public final class Snapshots implements LastingDatabases.Store, AutoCloseable {
    private final SavedServer server;

    /** @param admin a superuser; for MySQL, the URL must allow several statements in one text */
    public Snapshots(Login admin) {
        server = admin.url().isMySql() ? new SavedMySql(admin) : new SavedPostgres(admin);
    }

    @Override
    public Runnable save() {
        return snapshot(false);
    }

    @Override
    public Runnable saveAgain() {
        return snapshot(true);
    }

    // Reference databases#how-the-testkit-undoes-a-run: The summary of the exploration names each object that the
    // testkit could not restore, such as an altered user or a setting of the server: `The testkit could not undo all
    // that a run has changed, so later runs had other data: role shop.`
    private Runnable snapshot(boolean isSecond) {
        try {
            SavedServer.Restore restore = isSecond ? server.saveAgain() : server.save();
            return () -> {
                try {
                    restore.run().forEach(Bridge.data()::noteUnrestored);
                } catch (SQLException e) {
                    throw failure("restored", e);
                }
            };
        } catch (SQLException e) {
            // A container that ends with its run needs no restore.
            return () -> {
                throw failure("saved", e);
            };
        }
    }

    private static EngineException failure(String step, SQLException cause) {
        return new EngineException(
                "the database of the container cannot be " + step + ": " + Login.withoutSecrets(cause)
                        + " (expected: a container that ends with its class, or -D" + ConfigurationParameters.SQL_LINKS
                        + "=false)",
                cause);
    }

    @Override
    public void close() {
        server.close();
    }
}
