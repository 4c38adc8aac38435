package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.data.Value;
import io.embeddedcluster.redis.internal.effect.ValuePayload;
import io.embeddedcluster.redis.internal.replication.Directory;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiConsumer;

/**
 * {@code MIGRATE}: gives keys to another server, and then deletes them here. The requests of all other clients wait meanwhile, because a real
 * server does nothing else until the other server has answered.
 */
final class MigrateCommand {

    private final Host host;
    private final Directory directory;
    private final Pause pause;
    private final boolean isCluster;
    private final BiConsumer<ClientState, List<Bytes>> deletion;

    /**
     * Makes the command.
     *
     * @param directory finds the other server
     * @param deletion deletes the keys that a client has moved
     */
    MigrateCommand(
            Host host,
            Directory directory,
            Pause pause,
            boolean isCluster,
            BiConsumer<ClientState, List<Bytes>> deletion) {
        this.host = host;
        this.directory = directory;
        this.pause = pause;
        this.isCluster = isCluster;
        this.deletion = deletion;
    }

    void addTo(CommandTable table) {
        table.add(
                CommandSpec.write("migrate", -6)
                        .withFlags("write", "movablekeys")
                        .withKeys(3, 3, 1),
                MigrateOptions::keys,
                this::migrate);
    }

    // Reference redis#cluster-and-sentinels: Our servers refuse `MIGRATE` in a transaction or script. While `MIGRATE`
    // waits for its target, our server still talks to other nodes.
    private Reply migrate(Call call) {
        MigrateOptions options = MigrateOptions.of(call);
        List<Bytes> keys = options.keys().stream()
                .filter(key -> call.keys().find(key).isPresent())
                .toList();
        if (keys.isEmpty()) {
            return new Reply.Status("NOKEY");
        }
        // Reference redis#formats: `MIGRATE` to a server outside the cluster answers `IOERR`.
        NodeName target = directory
                .find(options.host(), options.port())
                .orElseThrow(() -> new CommandException(KeyTransfer.WRITING_FAILED));
        List<List<Bytes>> login = new ArrayList<>();
        if (!options.login().isEmpty()) {
            login.add(join(List.of(Bytes.of("AUTH")), options.login()));
        }
        login.add(Call.command("SELECT", options.database()));
        List<List<Bytes>> copies =
                keys.stream().map(key -> copy(call, key, options.replaces())).toList();
        call.answerLater(answer -> {
            pause.begin(Pause.Reason.MIGRATION, true);
            KeyTransfer transfer = new KeyTransfer(host, options.timeout(), login, copies, (copied, error) -> {
                if (!options.copies() && !copied.isEmpty()) {
                    deletion.accept(call.client(), copied);
                }
                answer.accept(error.isEmpty() ? Reply.OK : Reply.error(error));
                pause.end(Pause.Reason.MIGRATION);
            });
            transfer.start(target);
        });
        return Reply.error("ERR This server cannot run MIGRATE in a transaction");
    }

    private static List<Bytes> join(List<Bytes> first, List<Bytes> second) {
        List<Bytes> joined = new ArrayList<>(first);
        joined.addAll(second);
        return joined;
    }

    /** {@return the request that makes the key on the target} */
    private List<Bytes> copy(Call call, Bytes key, boolean replaces) {
        Value value = call.keys().find(key).orElseThrow();
        OptionalLong expiry = call.keys().expiry(key);
        long time = expiry.isPresent() ? Math.max(1, expiry.getAsLong() - call.nowMillis()) : 0;
        List<Bytes> restore = Call.command(isCluster ? "RESTORE-ASKING" : "RESTORE", key, time, ValuePayload.of(value));
        return replaces ? join(restore, List.of(Bytes.of("REPLACE"))) : restore;
    }
}
