package io.embeddedcluster.internal.zookeeper.replicated;

import io.embeddedcluster.internal.judge.promise.EntryApplied;
import io.embeddedcluster.internal.zookeeper.handler.WriteResult;

/**
 * An entry that a server of an ensemble has applied.
 *
 * @param entry the entry of the log
 * @param result the result of its command
 * @param state the state of the server after the entry; it changes when the observer returns
 */
public record AppliedCommand(CommandEntry entry, WriteResult result, ReplicatedState state) implements EntryApplied {

    @Override
    public long zxid() {
        return state.lastZxid();
    }

    @Override
    public String toString() {
        return entry.command().getClass().getSimpleName() + " at zxid 0x" + Long.toHexString(zxid()) + ": "
                + result.error();
    }
}
