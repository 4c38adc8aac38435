package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.effect.Effect;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.HeapCost;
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
    private long heapBytes;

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
        List<List<Bytes>> commands = call.effects(hasChanged);
        for (int i = 0; i < commands.size(); i++) {
            List<Bytes> command = commands.get(i);
            group.add(new Effect(database, command));
            heapBytes += HeapCost.of(command);
            hasWritten |= !command.get(0).isWord("publish") && !command.get(0).isWord("spublish");
        }
        hasChanged = false;
    }

    /** {@return about how many bytes of the heap the effects of the commands since the last group need} */
    long heapBytes() {
        return heapBytes;
    }

    /**
     * Hands on the effects since the last group. Must be called after each request.
     *
     * @return the keys that commands have changed, which can be none for a write to a consumer group; empty if no command has written
     */
    Optional<List<Bytes>> endGroup() {
        if (group.isEmpty() && changedKeys.isEmpty()) {
            return Optional.empty();
        }
        Optional<List<Bytes>> written = hasWritten ? Optional.of(copyOf(changedKeys)) : Optional.empty();
        changedKeys.clear();
        heapBytes = 0;
        hasWritten = false;
        hasChanged = false;
        if (!group.isEmpty()) {
            List<Effect> ended = copyOf(group);
            group.clear();
            receiver.accept(ended);
        }
        return written;
    }

    /** Most requests have one effect and one key, which need no array. */
    private static <T> List<T> copyOf(List<T> list) {
        return list.size() == 1 ? List.of(list.getFirst()) : List.copyOf(list);
    }
}
