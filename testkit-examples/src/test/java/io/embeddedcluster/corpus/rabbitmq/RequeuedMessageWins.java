package io.embeddedcluster.corpus.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.MessageProperties;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.rabbitmq.QueueType;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.sql.Rows;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.SqlLink;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;

/**
 * The consumer requeues a message after an error, and relies on the order of its queue. But it has prefetched the later messages, so the older status
 * comes last. The twin replaces only an older status.
 *
 * @see <a href="https://github.com/amqp-node/amqplib/issues/544">amqp-node/amqplib#544</a>
 *     The report differs: it shows the order, and stores nothing.
 */
@EmbeddedRabbit(queues = @RabbitQueue(name = "orders", type = QueueType.CLASSIC))
class RequeuedMessageWins extends Entry {

    private static final List<String> STATES = List.of("placed", "packed", "shipped", "delivered");

    @ExploreTest
    void lastStatusStays(World world, Channel shop) throws Exception {
        SqlLink db = Sql.postgres(
                world,
                "db",
                "create table status (parcel varchar(9), state varchar(9), version int)",
                "insert into status values ('parcel-7', 'new', 0)");
        shop.confirmSelect();
        for (String state : STATES) {
            String change = "parcel-7, " + state + ", " + (STATES.indexOf(state) + 1);
            shop.basicPublish("", "orders", MessageProperties.PERSISTENT_BASIC, change.getBytes(UTF_8));
        }
        shop.waitForConfirmsOrDie(30_000);

        world.application(
                "tracker",
                1,
                instance -> Listener.startWithPrefetch(instance, (channel, tag, change) -> {
                    try {
                        String[] fields = change.split(", ", 3);
                        store(instance.properties(), fields[0], fields[1], Integer.parseInt(fields[2]));
                        channel.basicAck(tag, false);
                    } catch (SQLException failed) {
                        work(200);
                        channel.basicNack(tag, false, true);
                    }
                }));

        Rows status = db.rows("select state from status");
        world.await().until("the parcel is delivered", () -> status.values().equals(List.of("delivered")));
    }

    private void store(Properties addresses, String parcel, String state, int version) throws SQLException {
        // tag::mistake[]
        String update;
        if (isWrong) {
            update = "update status set state = ?, version = ? where parcel = ?";
        } else {
            update = "update status set state = ?, version = ? where parcel = ? and version < " + version;
        }
        // end::mistake[]
        try (Connection connection = DriverManager.getConnection(addresses.getProperty("sql.db.url"));
                PreparedStatement statement = connection.prepareStatement(update)) {
            statement.setString(1, state);
            statement.setInt(2, version);
            statement.setString(3, parcel);
            statement.executeUpdate();
        }
    }
}
