package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.engine.RedisEngine;
import io.embeddedcluster.redis.internal.engine.ServerPlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Subscribers get messages that clients of other nodes publish. Node 4 is the replica of node 1, which has the slot of the channel {@code b}. */
class ClusterMessagesTest {

    private static RedisEngine engine;

    @BeforeAll
    static void start() {
        engine = new RedisEngine(new ServerPlan(true, 3, 6, Map.of(), 1));
    }

    @AfterAll
    static void close() {
        engine.close();
    }

    private static RawClient connect(int node) throws IOException {
        String[] address = engine.nodes().get(node - 1).address().split(":", 2);
        return new RawClient(new InetSocketAddress(address[0], Integer.parseInt(address[1])));
    }

    private static String ask(RawClient client, String command) throws IOException {
        client.send(Call.command((Object[]) command.split(" ", -1)));
        return client.read();
    }

    @Test
    void allNodesGetAMessage() throws IOException {
        for (int node : List.of(1, 2, 4)) {
            try (RawClient subscriber = connect(node);
                    RawClient publisher = connect(2)) {
                ask(subscriber, "SUBSCRIBE ch");

                assertThat(ask(publisher, "PUBLISH ch text")).isEqualTo(node == 2 ? ":1\r\n" : ":0\r\n");
                ask(publisher, "PUBLISH ch more");

                assertThat(subscriber.read()).isEqualTo("*3\r\n$7\r\nmessage\r\n$2\r\nch\r\n$4\r\ntext\r\n");
                assertThat(subscriber.read()).isEqualTo("*3\r\n$7\r\nmessage\r\n$2\r\nch\r\n$4\r\nmore\r\n");
            }
        }
    }

    @Test
    void nodesWithTheSlotGetAShardedMessage() throws IOException {
        try (RawClient subscriber = connect(4);
                RawClient stranger = connect(2);
                RawClient publisher = connect(1)) {
            ask(subscriber, "SSUBSCRIBE b");

            assertThat(ask(publisher, "SPUBLISH b text")).isEqualTo(":0\r\n");
            assertThat(subscriber.read()).isEqualTo("*3\r\n$8\r\nsmessage\r\n$1\r\nb\r\n$4\r\ntext\r\n");
            assertThat(ask(stranger, "SSUBSCRIBE b")).startsWith("-MOVED 3300 ");
            assertThat(ask(stranger, "SPUBLISH b text")).startsWith("-MOVED 3300 ");
        }
    }

    /** The channel {@code foo} belongs to node 3. */
    @Test
    void subscriptionEndsWhenTheSlotMoves() throws IOException {
        try (RawClient subscriber = connect(3);
                RawClient source = connect(3);
                RawClient target = connect(2)) {
            ask(subscriber, "SSUBSCRIBE foo");
            String id = ask(target, "CLUSTER MYID").split("\r\n", -1)[1];

            ask(target, "CLUSTER SETSLOT 12182 NODE " + id);
            ask(source, "CLUSTER SETSLOT 12182 NODE " + id);

            assertThat(subscriber.read()).isEqualTo("*3\r\n$12\r\nsunsubscribe\r\n$3\r\nfoo\r\n:0\r\n");
        }
    }
}
