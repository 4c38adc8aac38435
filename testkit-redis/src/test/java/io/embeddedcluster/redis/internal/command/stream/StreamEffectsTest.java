package io.embeddedcluster.redis.internal.command.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.data.KeyspaceListener;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica that runs the effects of random commands, at another time, has the same stream. */
@Tag("comparison")
class StreamEffectsTest {

    private static final int COMMANDS = 2_000;
    private static final Bytes KEY = Bytes.of("s");

    private static final List<String> TEMPLATES = List.of(
            "XADD s * a b",
            "XADD s * a b",
            "XADD s MAXLEN ~ 1 LIMIT 5 * a b",
            "XADD s MAXLEN 9 * a b",
            "XADD s #-* a b",
            "XADD s # a b",
            "XTRIM s MINID #",
            "XTRIM s MAXLEN 7",
            "XDEL s # # #",
            "XACK s g # # #",
            "XACK s h # # #",
            "XGROUP CREATE s g 0 MKSTREAM",
            "XGROUP CREATE s h $ MKSTREAM",
            "XGROUP SETID s g #",
            "XGROUP DELCONSUMER s g c1",
            "XGROUP DESTROY s h",
            "XREADGROUP GROUP g c1 COUNT 2 STREAMS s >",
            "XREADGROUP GROUP g c2 COUNT 3 STREAMS s >",
            "XREADGROUP GROUP h c1 STREAMS s >",
            "XREADGROUP GROUP g c2 COUNT 1 NOACK STREAMS s >",
            "XCLAIM s g c1 5 # # # IDLE 3",
            "XCLAIM s g c2 0 # FORCE",
            "XCLAIM s g c2 0 # LASTID #",
            "XAUTOCLAIM s g c2 9 # COUNT 2");

    private final CommandTable commands = new CommandTable();
    private final ClientState client = new ClientState(1, "client");
    private boolean hasChanged;

    @BeforeEach
    void addCommands() {
        StreamCommands.addTo(commands);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void replicaHasTheSameStream(long seed) {
        Random random = new Random(seed);
        Keyspace master = keys();
        Keyspace replica = keys();
        for (int i = 0; i < COMMANDS; i++) {
            master.setTime(1_000 + i);
            replica.setTime(1_000_000 + i);
            String command = TEMPLATES.get(random.nextInt(TEMPLATES.size()));
            while (command.contains("#")) {
                command = command.replaceFirst("#", Integer.toString(1_000 + i - random.nextInt(30)));
            }
            run(master, Call.command((Object[]) command.split(" ", -1))).forEach(effect -> run(replica, effect));
            assertThat(content(replica)).as("%s: %s", i, command).isEqualTo(content(master));
        }
        Keyspace newReplica = keys();
        newReplica.setTime(2_000_000);
        master.find(KEY).orElseThrow().toCommands(KEY).forEach(effect -> run(newReplica, effect));
        assertThat(newReplica.find(KEY).orElseThrow().toCommands(KEY))
                .isEqualTo(master.find(KEY).orElseThrow().toCommands(KEY));
    }

    private List<List<Bytes>> run(Keyspace keys, List<Bytes> request) {
        Call call = new Call(request, client, keys);
        hasChanged = false;
        try {
            commands.find(request).command().run(call);
            return call.effects(hasChanged);
        } catch (CommandException refusal) {
            return List.of();
        }
    }

    /** {@return all but consumers without entries and the counts of read entries, which a real server does not tell its replicas either} */
    private static String content(Keyspace keys) {
        return keys.find(KEY).stream()
                .flatMap(stream -> stream.toCommands(KEY).stream())
                .map(Object::toString)
                .filter(command -> !command.contains("CREATECONSUMER"))
                .map(command -> command.replaceAll("ENTRIESREAD, -?\\d+", ""))
                .toList()
                .toString();
    }

    private Keyspace keys() {
        return new Keyspace(new KeyspaceListener() {
            @Override
            public void changed(Bytes key) {
                hasChanged = true;
            }

            @Override
            public void expired(Bytes key) {}
        });
    }
}
