package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Numbers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The arguments of {@code MIGRATE}.
 *
 * @param host of the target
 * @param port of the target
 * @param database of the target, in which the keys arrive
 * @param timeout for each reply of the target
 * @param copies whether the keys also stay here
 * @param replaces whether the keys replace those of the target
 * @param login the arguments of {@code AUTH} for the target; empty if it needs no password
 */
record MigrateOptions(
        String host,
        int port,
        long database,
        Duration timeout,
        boolean copies,
        boolean replaces,
        List<Bytes> login,
        List<Bytes> keys) {

    private static final int FIRST_OPTION = 6;
    private static final long DEFAULT_TIMEOUT_MILLIS = 1_000;

    /** @throws CommandException if the arguments are wrong */
    static MigrateOptions of(Call call) {
        boolean copies = false;
        boolean replaces = false;
        List<Bytes> login = List.of();
        for (int i = FIRST_OPTION; i < call.count() && !call.isWord(i, "keys"); i++) {
            int left = call.count() - i - 1;
            if (call.isWord(i, "copy")) {
                copies = true;
            } else if (call.isWord(i, "replace")) {
                replaces = true;
            } else if (call.isWord(i, "auth") && left >= 1) {
                login = call.argumentsFrom(i + 1).subList(0, 1);
                i += 1;
            } else if (call.isWord(i, "auth2") && left >= 2) {
                login = call.argumentsFrom(i + 1).subList(0, 2);
                i += 2;
            } else {
                throw CommandException.syntax();
            }
        }
        List<Bytes> request = call.argumentsFrom(0);
        if (call.argument(3).length() > 0 && keysIndex(request) < request.size()) {
            throw new CommandException(
                    "ERR When using MIGRATE KEYS option, the key argument must be set to the empty string");
        }
        long timeout = call.whole(5);
        return new MigrateOptions(
                call.argument(1).text(),
                (int) Numbers.whole(call.argument(2)).orElse(0),
                call.whole(4),
                Duration.ofMillis(timeout <= 0 ? DEFAULT_TIMEOUT_MILLIS : timeout),
                copies,
                replaces,
                login,
                keys(request));
    }

    /** {@return the keys of a request: its third argument, or all that follow the word {@code KEYS}} */
    static List<Bytes> keys(List<Bytes> request) {
        int index = keysIndex(request);
        return new ArrayList<>(
                index < request.size() && request.get(3).length() == 0
                        ? request.subList(index + 1, request.size())
                        : request.subList(3, 4));
    }

    private static int keysIndex(List<Bytes> request) {
        int index = FIRST_OPTION;
        while (index < request.size() && !request.get(index).isWord("keys")) {
            index++;
        }
        return index;
    }
}
