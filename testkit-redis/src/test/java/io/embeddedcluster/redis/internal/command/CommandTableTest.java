package io.embeddedcluster.redis.internal.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CommandTableTest {

    private final CommandTable table = new CommandTable();

    @BeforeEach
    void addCommands() {
        table.add(CommandSpec.write("xgroup|create", -5).withKeys(2, 2, 1), call -> Reply.OK);
        table.add(CommandSpec.keyless("command", -1), call -> Reply.OK);
        table.add(CommandSpec.keyless("command|count", 2), call -> Reply.OK);
    }

    @Test
    void findsSubcommandsAndCommandsThatHaveSome() {
        assertThat(find("XGroup", "Create", "k", "g", "$")).isEqualTo("xgroup|create");
        assertThat(find("xgroup", "help")).isEqualTo("xgroup|help");
        assertThat(find("COMMAND")).isEqualTo("command");
        assertThat(find("COMMAND", "COUNT")).isEqualTo("command|count");
    }

    @Test
    void refusesWhatRedisRefuses() {
        assertRefused("wrong number of arguments for 'xgroup' command", "XGROUP");
        assertRefused("wrong number of arguments for 'xgroup|create' command", "XGROUP", "CREATE", "k");
        assertRefused("wrong number of arguments for 'xgroup|help' command", "XGROUP", "HELP", "k");
        assertRefused("unknown subcommand 'Foo'. Try XGROUP HELP.", "xgroup", "Foo", "k");
        assertRefused("unknown subcommand 'foo'. Try COMMAND HELP.", "command", "foo");
        assertRefused("unknown command 'xgroup|create', with args beginning with: 'k' ", "xgroup|create", "k");
    }

    @Test
    void requestCanSayHowManyKeysItHas() {
        CommandSpec store = CommandSpec.write("zunionstore", -4);
        assertThat(store.keys(request("ZUNIONSTORE", "to", "2", "a", "b", "WEIGHTS"), 2))
                .isEqualTo(request("to", "a", "b"));
        assertThat(store.keys(request("ZUNIONSTORE", "to", "3", "a", "b"), 2)).isEqualTo(request("to"));
        assertThat(store.keys(request("ZUNIONSTORE", "to", "a", "a", "b"), 2)).isEqualTo(request("to"));
        assertThat(store.keys(request("ZUNIONSTORE", "to"), 2)).isEqualTo(request("to"));
    }

    private String find(String... words) {
        return table.find(request(words)).spec().name();
    }

    private void assertRefused(String error, String... words) {
        assertThatThrownBy(() -> table.find(request(words))).hasMessage("ERR " + error);
    }

    private static List<Bytes> request(String... words) {
        return Stream.of(words).map(Bytes::of).toList();
    }

    @Test
    void requestAddsOnlyTheGroupWithTheLongestSuitableBeginning() {
        List<String> added = new ArrayList<>();
        CommandTable lazy = new CommandTable();
        Map.of("h", "hset", "hello", "hello", "l r", "rpush", "x", "rare")
                .forEach((beginnings, name) -> lazy.addLater(beginnings, () -> {
                    added.add(name);
                    lazy.add(CommandSpec.keyless(name, 1), call -> Reply.OK);
                }));

        assertThat(lazy.search(List.of(Bytes.of("RPUSH")))).isPresent();
        assertThat(lazy.search(List.of(Bytes.of("HELLO")))).isPresent();
        assertThat(added).containsExactly("rpush", "hello");
        assertThat(lazy.search(List.of(Bytes.of("RARE")))).isPresent();
    }
}
