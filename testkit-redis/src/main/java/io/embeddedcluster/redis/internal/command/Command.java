package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;

/** The code of one command. */
@FunctionalInterface
public interface Command {

    /**
     * Runs the command.
     *
     * @throws CommandException if the client gets an error. A command checks all its arguments before it changes anything
     */
    Reply run(Call call);
}
