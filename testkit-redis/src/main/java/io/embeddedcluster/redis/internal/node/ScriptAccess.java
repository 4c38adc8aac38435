package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.script.ScriptServer;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Runs the commands of scripts on a server.
 *
 * @param gate empty without a cluster
 * @param server runs one command, which never waits
 */
record ScriptAccess(DataCopies copies, Optional<ClusterGate> gate, BiFunction<ClientState, List<Bytes>, Reply> server)
        implements ScriptServer {

    @Override
    public void requireWritable() {
        copies.requireWritable();
    }

    @Override
    public void requireLocal(ClientState client, List<Bytes> request) {
        if (gate.flatMap(cluster -> cluster.refusal(client, request)).isPresent()) {
            throw new CommandException("ERR Script attempted to access a non local key in a cluster node");
        }
    }

    @Override
    public void requireOneSlot(Bytes key, List<Bytes> others) {
        if (gate.isPresent() && others.stream().anyMatch(other -> HashSlot.of(other) != HashSlot.of(key))) {
            throw new CommandException("ERR Script attempted to access keys that do not hash to the same slot");
        }
    }

    @Override
    public Reply run(ClientState client, List<Bytes> request) {
        return server.apply(client, request);
    }
}
