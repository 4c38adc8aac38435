package io.embeddedcluster.redis.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.data.KeyspaceListener;
import io.embeddedcluster.redis.internal.effect.Effect;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EffectsTest {

    private final List<List<Effect>> groups = new ArrayList<>();
    private final Effects effects = new Effects(groups::add);

    @Test
    void commandThatChangesAKeyHandsOnItsRequest() {
        effects.changed(Bytes.of("a"));
        effects.add(3, call("SET a b"));
        effects.endGroup();

        assertThat(groups).containsExactly(List.of(effect(3, "SET a b")));
    }

    @Test
    void commandThatChangesNothingHandsOnNothing() {
        effects.add(0, call("GET a"));
        effects.endGroup();

        assertThat(groups).isEmpty();
    }

    @Test
    void transactionHandsOnOneGroup() {
        effects.deleted(0, words("DEL a"));
        effects.changed(Bytes.of("a"));
        effects.add(0, call("INCR a"));
        Call random = call("SPOP b");
        random.replaceEffects(List.of(Call.command("SREM", "b", "c")));
        effects.add(1, random);
        effects.endGroup();

        assertThat(groups).containsExactly(List.of(effect(0, "DEL a"), effect(0, "INCR a"), effect(1, "SREM b c")));
    }

    @Test
    void scriptHandsOnItsChangesAsOneGroup() {
        long now = run(
                "EVAL redis.call('set','a',1)redis.call('get','a')redis.call('expire','a',10)redis.call('del','b') 0");

        assertThat(groups)
                .containsExactly(
                        List.of(effect(0, "set a 1"), new Effect(0, Call.command("PEXPIREAT", "a", now + 10_000))));
    }

    @Test
    void replicaGetsTheTimeAtWhichAKeyExpires() {
        long now = run("SET a b EX 10 NX", "EXPIRE a 20 XX", "GETEX a PX 5", "EXPIRE a -1", "SETEX a 7 b");

        assertThat(commands())
                .containsExactly(
                        Call.command("SET", "a", "b", "PXAT", now + 10_000),
                        Call.command("PEXPIREAT", "a", now + 20_000),
                        Call.command("PEXPIREAT", "a", now + 5),
                        Call.command("DEL", "a"),
                        Call.command("SET", "a", "b", "PXAT", now + 7_000));
    }

    @Test
    void replicaGetsTheSumOfFloatingPointNumbers() {
        run("INCRBYFLOAT a 0.5", "INCRBYFLOAT a 0.25");

        assertThat(commands())
                .containsExactly(
                        Call.command("SET", "a", "0.5", "KEEPTTL"), Call.command("SET", "a", "0.75", "KEEPTTL"));
    }

    @Test
    void waitingCommandHandsOnTheSameChangeWithoutWaiting() {
        run("BLPOP q 0", "BLMOVE q r LEFT RIGHT 0", "BLMPOP 0 1 q RIGHT COUNT 5", "RPUSH q 1 2 3 4");

        assertThat(groups)
                .containsExactly(
                        List.of(new Effect(0, Call.command("RPUSH", "q", "1", "2", "3", "4"))),
                        List.of(new Effect(0, Call.command("LPOP", "q", "1"))),
                        List.of(new Effect(0, Call.command("LMOVE", "q", "r", "LEFT", "RIGHT"))),
                        List.of(new Effect(0, Call.command("RPOP", "q", "2"))));
    }

    @Test
    void refusedMoveHandsOnNothing() {
        run("BLMOVE q s LEFT RIGHT 0", "SET s x", "RPUSH q 1");

        assertThat(groups)
                .containsExactly(
                        List.of(new Effect(0, Call.command("SET", "s", "x"))),
                        List.of(new Effect(0, Call.command("RPUSH", "q", "1"))));
    }

    @Test
    void randomChoiceHandsOnTheChosenMember() {
        run("SADD s 1", "SPOP s");

        assertThat(groups.get(1)).containsExactly(new Effect(0, Call.command("SREM", "s", "1")));
    }

    private List<List<Bytes>> commands() {
        return groups.stream().flatMap(List::stream).map(Effect::command).toList();
    }

    /** Runs requests, and returns the time at which they run, in milliseconds since 1970. */
    private long run(String... requests) {
        SimulatedServers servers = new SimulatedServers(1, 1, Map.of("appendonly", "yes", "appendfsync", "no"));
        servers.start(1);
        for (String request : requests) {
            servers.tell(1, request);
        }
        groups.addAll(servers.effects(1));
        return servers.world.clock().wallMillis();
    }

    private static Effect effect(int database, String command) {
        return new Effect(database, words(command));
    }

    private static Call call(String request) {
        return new Call(words(request), new ClientState(1, "client"), new Keyspace(new KeyspaceListener() {
            @Override
            public void changed(Bytes key) {}

            @Override
            public void expired(Bytes key) {}
        }));
    }

    private static List<Bytes> words(String text) {
        return Call.command((Object[]) text.split(" ", -1));
    }
}
