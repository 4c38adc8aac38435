package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.internal.engine.Login;
import io.embeddedcluster.sql.internal.setup.Databases;
import io.embeddedcluster.sql.internal.setup.Snapshots;
import io.embeddedcluster.world.World;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * How long it takes to save and restore 20 tables of 100 rows, beside the rest of a small run. This run starts three brokers, writes a row and
 * a record for each table, and checks the cluster. It has no fault and no framework.
 */
final class SqlRestore implements Measurement {
    private static final int TABLES = 20;
    private static final int WARM_UP = 10;
    private static final int RUNS = 30;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Login admin = Databases.newPostgres(IntStream.range(0, TABLES)
                        .mapToObj(
                                "create table t%1$d (id serial primary key, item text); insert into t%1$d (item) select generate_series(1, 100)"
                                        ::formatted)
                        .toList())
                .login();
        Snapshots snapshots = new Snapshots(admin);
        long[] ownNanos = new long[RUNS];
        long[] wholeNanos = new long[RUNS];
        for (int count = -WARM_UP; count < RUNS; count++) {
            long begin = System.nanoTime();
            Runnable restore = snapshots.save();
            long restNanos = run(admin);
            restore.run();
            int index = Math.max(0, count);
            wholeNanos[index] = System.nanoTime() - begin;
            ownNanos[index] = wholeNanos[index] - restNanos;
        }
        figures.addMedianMillis("saving and restoring 20 changed tables", ownNanos);
        figures.addMedianMillis("a small run, with these steps", wholeNanos);
        figures.add(
                "these steps, of the run",
                Unit.PERCENT,
                100.0 * Figures.percentile(50, ownNanos) / Figures.percentile(50, wholeNanos));
    }

    /** {@return the time of the run in nanoseconds} */
    private static long run(Login admin) throws Exception {
        long begin = System.nanoTime();
        try (Cluster cluster = Cluster.builder()
                        .brokers(3)
                        .quorum(3)
                        .topic(TopicSpec.of(KafkaClients.TOPIC, 1, 3))
                        .start();
                World world = World.of(cluster);
                Connection connection = DriverManager.getConnection(
                        Sql.link(world, "db", admin.url().direct(), "", "").jdbcUrl());
                Statement statement = connection.createStatement();
                KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                        cluster.clientProperties(), new ByteArraySerializer(), new ByteArraySerializer())) {
            world.history().start();
            for (int table = 0; table < TABLES; table++) {
                statement.execute("insert into t" + table + " (item) values ('coat')");
                KafkaClients.sendOneByOne(producer, 1);
            }
            world.check();
        }
        return System.nanoTime() - begin;
    }
}
