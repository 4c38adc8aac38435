package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Replies about streams that Redis 7.2 has changed. */
class NewerStreamRepliesTest {

    private RedisCluster ours;
    private RawClient client;
    private RawClient waiting;

    @BeforeEach
    void start() throws Exception {
        ours = RedisCluster.builder().singleServer().start();
        client = connect();
        waiting = connect();
        ask("XGROUP CREATE s g $ MKSTREAM");
    }

    private RawClient connect() throws IOException {
        String[] address = ours.nodes().get(0).address().split(":", 2);
        return new RawClient(new InetSocketAddress(address[0], Integer.parseInt(address[1])));
    }

    @AfterEach
    void close() {
        client.close();
        waiting.close();
        ours.close();
    }

    @Test
    void consumerExistsAsSoonAsItAsks() throws Exception {
        ask("XREADGROUP GROUP g c STREAMS s >");

        assertThat(ask("XINFO CONSUMERS s g").replaceAll("idle \\d+", "idle N"))
                .isEqualTo("name c pending 0 idle N inactive -1");
    }

    @Test
    void waitingConsumerLearnsThatItsGroupIsGone() throws Exception {
        String error = "-NOGROUP No such key 's' or consumer group 'g' in XREADGROUP with GROUP option";
        assertThat(replyAfter("DEL s")).isEqualTo(error);
        ask("XGROUP CREATE s g $ MKSTREAM");
        assertThat(replyAfter("XGROUP DESTROY s g")).isEqualTo(error);
        ask("XGROUP CREATE s g $ MKSTREAM");
        assertThat(replyAfter("SET s x"))
                .isEqualTo("-WRONGTYPE Operation against a key holding the wrong kind of value");
    }

    private String replyAfter(String command) throws Exception {
        waiting.send(SameRepliesTest.parse("XREADGROUP GROUP g c BLOCK 0 STREAMS s >"));
        ask("PING");
        ask(command);
        return waiting.read().strip();
    }

    @Test
    void waitingClientGetsTheEntriesOfAllStreams() throws Exception {
        waiting.send(SameRepliesTest.parse("XREAD BLOCK 0 STREAMS s t 0 0"));
        for (String command : List.of("PING", "MULTI", "XADD t 1 a b", "XADD s 1 a b", "EXEC")) {
            client.send(SameRepliesTest.parse(command));
            client.read();
        }

        assertThat(words(waiting.read())).isEqualTo("s 1-0 a b t 1-0 a b");
    }

    @Test
    void errors() throws Exception {
        assertThat(ask("XREAD STREAMS s t 0"))
                .isEqualTo(
                        "-ERR Unbalanced 'xread' list of streams: for each stream key an ID or '$' must be specified.");
        assertThat(ask("XREADGROUP GROUP g c STREAMS s t >"))
                .isEqualTo(
                        "-ERR Unbalanced 'xreadgroup' list of streams: for each stream key an ID or '>' must be specified.");
        assertThat(ask("XREAD BLOCK 9223372036854775807 STREAMS s 0")).isEqualTo("-ERR timeout is out of range");
        ask("XADD t 7-18446744073709551615 a b");
        assertThat(ask("XADD t 7-* a b"))
                .isEqualTo("-ERR The ID specified in XADD is equal or smaller than the target stream top item");
        ask("XADD s 5 a b");
        ask("XDEL s 5");
        assertThat(ask("XSETID s 4"))
                .isEqualTo("-ERR The ID specified in XSETID is smaller than current max_deleted_entry_id");
    }

    private String ask(String command) throws Exception {
        return words(client.ask(SameRepliesTest.parse(command)));
    }

    /** {@return a reply without the lengths of its parts} */
    private static String words(String reply) {
        return reply.replaceAll("(?m)^([*$]\\d+|:)(\r\n)?", "")
                .replace("\r\n", " ")
                .strip();
    }
}
