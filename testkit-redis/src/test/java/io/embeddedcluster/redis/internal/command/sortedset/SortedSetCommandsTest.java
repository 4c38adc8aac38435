package io.embeddedcluster.redis.internal.command.sortedset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.HashOrder;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.data.KeyspaceListener;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import io.embeddedcluster.redis.internal.wire.ReplyWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the commands for sorted sets without a real server. */
class SortedSetCommandsTest {

    private final CommandTable table = new CommandTable();
    private final ClientState client = new ClientState(1, "client");
    private final Keyspace keys = new Keyspace(new KeyspaceListener() {
        @Override
        public void changed(Bytes key) {}

        @Override
        public void expired(Bytes key) {}
    });

    @BeforeEach
    void addCommands() {
        Random random = new Random(1);
        new SortedSetCommands(random, new HashOrder(random)).addTo(table);
        SortedSetPopCommands.addTo(table);
    }

    @Test
    void rankCanHaveAScoreSinceRedis72() {
        ask("ZADD z 1 a 2.5 b");

        assertThat(ask("ZRANK z b WITHSCORE")).isEqualTo("*2 :1 $3 2.5 ");
        assertThat(ask("ZREVRANK z b withscore")).isEqualTo("*2 :0 $3 2.5 ");
        assertThat(ask("ZRANK z none WITHSCORE")).isEqualTo("*-1 ");
        assertThat(ask("ZRANK none b WITHSCORE")).isEqualTo("*-1 ");
        assertThatThrownBy(() -> ask("ZRANK z b WITHSCORES")).hasMessage("ERR syntax error");
        assertThatThrownBy(() -> ask("ZREVRANK z b WITHSCORE 1"))
                .hasMessage("ERR wrong number of arguments for 'zrevrank' command");
    }

    @Test
    void randomMembersAreDifferentUnlessTheCountIsNegative() {
        for (int i = 0; i < 50; i++) {
            ask("ZADD z " + i + " m" + i);
        }

        assertThat(members("ZRANDMEMBER z 40")).hasSize(40).doesNotHaveDuplicates();
        assertThat(members("ZRANDMEMBER z -400")).hasSize(400);
        assertThat(ask("ZRANDMEMBER z")).startsWith("$").contains("m");
    }

    @Test
    void replicasGetWhatAWaitingCommandHasTaken() {
        ask("ZADD z 1 a 2 b 3 c 4 d");

        assertThat(effects("BZPOPMAX none z 0")).isEqualTo(List.of(words("ZPOPMAX z 1")));
        assertThat(effects("ZMPOP 2 none z MIN COUNT 2")).isEqualTo(List.of(words("ZPOPMIN z 2")));
        assertThat(effects("BZMPOP 0 1 z MIN COUNT 9")).isEqualTo(List.of(words("ZPOPMIN z 1")));
        assertThat(effects("BZPOPMIN z 0")).isEmpty();
    }

    private List<String> members(String command) {
        return Stream.of(ask(command).split(" ", -1))
                .filter(word -> word.startsWith("m"))
                .toList();
    }

    private String ask(String command) {
        return text(run(call(command)));
    }

    private List<List<Bytes>> effects(String command) {
        Call call = call(command);
        run(call);
        return call.effects(true);
    }

    private Call call(String command) {
        return new Call(words(command), client, keys);
    }

    private Reply run(Call call) {
        return table.find(call.argumentsFrom(0)).command().run(call);
    }

    private static List<Bytes> words(String text) {
        return Stream.of(text.split(" ", -1)).map(Bytes::of).toList();
    }

    private static String text(Reply reply) {
        ReplyWriter writer = new ReplyWriter(2);
        reply.writeTo(writer);
        return StandardCharsets.UTF_8.decode(writer.toBuffer()).toString().replace("\r\n", " ");
    }
}
