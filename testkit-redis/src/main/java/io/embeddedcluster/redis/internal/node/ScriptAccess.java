package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.acl.Users;
import io.embeddedcluster.redis.internal.command.script.ScriptServer;
import io.embeddedcluster.redis.internal.slots.HashSlot;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;

/** Runs the commands of scripts on a server. */
record ScriptAccess(RedisServer server) implements ScriptServer {

    @Override
    public void requireWritable() {
        server.copies().requireWritable();
    }

    @Override
    public void requireMemory() {
        server.memory.requireRoom();
    }

    @Override
    public boolean refusesStaleData() {
        return server.copies().refusesStaleData();
    }

    @Override
    public Users users() {
        return server.users;
    }

    @Override
    public void requireLocal(ClientState client, List<Bytes> request) {
        if (server.gate().flatMap(cluster -> cluster.refusal(client, request)).isPresent()) {
            throw new CommandException("ERR Script attempted to access a non local key in a cluster node");
        }
    }

    @Override
    public void requireOneSlot(Bytes key, List<Bytes> others) {
        if (server.gate().isPresent() && others.stream().anyMatch(other -> HashSlot.of(other) != HashSlot.of(key))) {
            throw new CommandException("ERR Script attempted to access keys that do not hash to the same slot");
        }
    }

    @Override
    public Reply run(ClientState client, List<Bytes> request) {
        return server.runInside(client, request);
    }
}
