package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.internal.engine.DatabaseUrl;
import io.embeddedcluster.sql.internal.setup.Databases;
import io.embeddedcluster.world.World;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** How long pgjdbc waits for one row: directly, through a plain link, and through the link that reads SQL. The three ways take turns. */
final class SqlRoundTrip implements Measurement {
    private static final int WARM_UP = 30_000;
    private static final int QUERIES = 20_000;
    private static final List<String> WAYS = List.of("without a link", "through a plain link", "through an SQL link");

    @Override
    public void measure(Peer peer, Figures figures) throws SQLException {
        DatabaseUrl url = Databases.newPostgres(List.of("create table orders as select 1 as id, 'coat' as item"))
                .login()
                .url();
        World world = World.of(Cluster.builder().brokers(3).quorum(3).start());
        List<PreparedStatement> queries = new ArrayList<>();
        for (String way : List.of(
                url.direct(),
                url.at(world.link("plain", url.address()).address()),
                Sql.link(world, "db", url.direct(), "", "").jdbcUrl())) {
            queries.add(DriverManager.getConnection(way).prepareStatement("select item from orders where id = ?"));
        }
        long[][] nanos = new long[WAYS.size()][QUERIES];
        for (int count = -WARM_UP; count < QUERIES; count++) {
            for (int way = 0; way < WAYS.size(); way++) {
                long begin = System.nanoTime();
                queries.get(way).setInt(1, 1);
                queries.get(way).executeQuery().close();
                nanos[way][Math.max(0, count)] = System.nanoTime() - begin;
            }
        }
        for (int way = 0; way < WAYS.size(); way++) {
            figures.add("SELECT " + WAYS.get(way) + ", p50", Unit.MICROS, Figures.percentile(50, nanos[way]) / 1e3);
        }
        figures.add(
                "the SQL link, of the plain link",
                Unit.PERCENT,
                100.0 * Figures.percentile(50, nanos[2]) / Figures.percentile(50, nanos[1]));
    }
}
