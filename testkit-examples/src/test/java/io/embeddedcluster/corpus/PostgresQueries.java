package io.embeddedcluster.corpus;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.effect.EffectWatcher;
import io.embeddedcluster.internal.junit.TestWorlds;
import io.embeddedcluster.world.Instance;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * With {@code -Dcorpus.postgres=JDBC-URL}, an entry waits for a PostgreSQL server before each effect, and once in each second. If the clock
 * jumps while the answer is due, the connection times out, and the application fails. The queries change no data.
 */
final class PostgresQueries implements BeforeEachCallback, AfterEachCallback {

    private static final String URL = "corpus.postgres";
    private static final int TIMEOUT_MILLIS = 2_000;

    private List<AutoCloseable> open = List.of();

    @Override
    public void beforeEach(ExtensionContext context) throws SQLException {
        Optional<String> url = Optional.ofNullable(System.getProperty(URL));
        if (url.isPresent()) {
            Client client = new Client(DriverManager.getConnection(url.get()));
            client.connection().setNetworkTimeout(Runnable::run, TIMEOUT_MILLIS);
            Runnable endOfWatch =
                    TestWorlds.of(context).members().get(0).engine().effects().watch(client);
            Runnable endOfTimer = Disguise.repeat(Duration.ofSeconds(1), client::query);
            open = List.of(endOfWatch::run, endOfTimer::run, client::query, client.connection());
        }
    }

    /** The last query fails if an earlier query has timed out. */
    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        for (AutoCloseable part : open) {
            part.close();
        }
    }

    private record Client(Connection connection) implements EffectWatcher {

        void query() {
            try (Statement statement = connection.createStatement()) {
                statement.execute("SELECT pg_sleep(0.005)");
            } catch (SQLException e) {
                throw new IllegalStateException("PostgreSQL has not answered", e);
            }
        }

        @Override
        public void at(String list, Optional<Instance> instance, FaultType.Side side) {
            if (side == FaultType.Side.BEFORE) {
                query();
            }
        }

        @Override
        public List<Finding> judge(Supplier<List<Finding>> check) {
            return check.get();
        }
    }
}
