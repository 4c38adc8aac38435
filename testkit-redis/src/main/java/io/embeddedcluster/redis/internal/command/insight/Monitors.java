package io.embeddedcluster.redis.internal.command.insight;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Shows each command to the clients that have sent {@code MONITOR}. */
public final class Monitors {

    private static final String SPECIAL = "\\\"\n\r\t\7\b";
    private static final String ESCAPED = "\\\"nrtab";

    private final Set<ClientState> clients = new LinkedHashSet<>();

    /** Adds the command. */
    public void addTo(CommandTable table) {
        table.add(CommandSpec.keyless("monitor", 1, "admin", "noscript", "loading", "stale"), call -> {
            if (call.client().transaction().isPresent()) {
                throw new CommandException("ERR MONITOR isn't allowed for DENY BLOCKING client");
            }
            return clients.add(call.client()) ? Reply.OK : new Reply.Sequence(List.of());
        });
    }

    public boolean has(ClientState client) {
        return clients.contains(client);
    }

    public void forget(ClientState client) {
        clients.remove(client);
    }

    /** Must be called before and after each command. A script shows before it runs, and any other command afterwards. */
    public void show(CommandSpec command, Call call, boolean hasRun) {
        if (clients.isEmpty()
                || command.flags().contains("admin")
                || command.flags().contains("skip_monitor") == hasRun) {
            return;
        }
        ClientState source = call.client();
        Reply line = new Reply.Status(String.format(
                Locale.ROOT,
                "%d.%03d000 [%d %s] %s",
                call.nowMillis() / 1_000,
                call.nowMillis() % 1_000,
                source.database(),
                source.isScript() ? "lua" : source.address(),
                Secrets.hide(command.name(), call.argumentsFrom(0)).stream()
                        .map(Monitors::quoted)
                        .collect(Collectors.joining(" "))));
        List.copyOf(clients).forEach(client -> client.connection().ifPresent(connection -> connection.send(line)));
    }

    private static String quoted(Bytes word) {
        StringBuilder text = new StringBuilder("\"");
        for (int index = 0; index < word.length(); index++) {
            int code = word.at(index);
            if (SPECIAL.indexOf(code) >= 0) {
                text.append('\\').append(ESCAPED.charAt(SPECIAL.indexOf(code)));
            } else if (code < ' ' || code > '~') {
                text.append("\\x").append(HexFormat.of().toHexDigits((byte) code));
            } else {
                text.append((char) code);
            }
        }
        return text.append('"').toString();
    }
}
