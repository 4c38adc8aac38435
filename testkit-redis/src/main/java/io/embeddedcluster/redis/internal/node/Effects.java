package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.effect.Effect;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Collects the effects of commands in groups. A replica applies a group as a whole or not at all, and so does a server that loads its data. */
final class Effects {

    private final Consumer<List<Effect>> receiver;
    private final List<Effect> group = new ArrayList<>();
    /** The keys that commands have changed since the last group. */
    private final List<Bytes> changedKeys = new ArrayList<>();

    /** Whether a command has left an effect on data since the last group. An expiry and a message are no such effect. */
    private boolean hasWritten;

    private boolean hasChanged;

    /** @param receiver receives each group, if it is not empty */
    Effects(Consumer<List<Effect>> receiver) {
        this.receiver = receiver;
    }

    /** The present command has changed a key. */
    void changed(Bytes key) {
        changedKeys.add(key);
        hasChanged = true;
    }

    /** The server has deleted a key or a field by itself. */
    void deleted(int database, List<Bytes> command) {
        group.add(new Effect(database, command));
    }

    /** Adds the effects of a command that has ended. */
    void add(int database, Call call) {
        for (List<Bytes> command : call.effects(hasChanged)) {
            group.add(new Effect(database, command));
            hasWritten |= !command.get(0).isWord("publish") && !command.get(0).isWord("spublish");
        }
        hasChanged = false;
    }

    /**
     * Hands on the effects since the last group. Must be called after each request.
     *
     * @return the keys that commands have changed, which can be none for a write to a consumer group; empty if no command has written
     */
    Optional<List<Bytes>> endGroup() {
        Optional<List<Bytes>> written = hasWritten ? Optional.of(List.copyOf(changedKeys)) : Optional.empty();
        changedKeys.clear();
        hasWritten = false;
        hasChanged = false;
        if (!group.isEmpty()) {
            List<Effect> ended = List.copyOf(group);
            group.clear();
            receiver.accept(ended);
        }
        return written;
    }
}
