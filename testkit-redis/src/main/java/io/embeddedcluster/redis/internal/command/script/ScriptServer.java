package io.embeddedcluster.redis.internal.command.script;

import io.embeddedcluster.redis.internal.command.ClientState;
import io.embeddedcluster.redis.internal.command.acl.Users;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.List;

/** The functions of a server that its scripts need. */
public interface ScriptServer {

    /**
     * Checks whether the server accepts writes now.
     *
     * @throws CommandException if not, for example because it is a replica
     */
    void requireWritable();

    /** Throws a {@link CommandException} if the memory was full when the script began. */
    void requireMemory();

    /** {@return whether the server is a replica that has lost its master, and must not serve old data} */
    boolean refusesStaleData();

    /** {@return the users of the server} */
    Users users();

    /**
     * Checks whether this node of a cluster serves the keys of a command.
     *
     * @throws CommandException if not
     */
    void requireLocal(ClientState client, List<Bytes> request);

    /**
     * Checks whether these keys are in one slot, if the server belongs to a cluster.
     *
     * @throws CommandException if not
     */
    void requireOneSlot(Bytes key, List<Bytes> others);

    /** Runs one command of a script, and returns errors as replies. */
    Reply run(ClientState client, List<Bytes> request);
}
