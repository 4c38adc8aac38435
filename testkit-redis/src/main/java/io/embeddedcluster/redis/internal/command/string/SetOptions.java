package io.embeddedcluster.redis.internal.command.string;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.ExpiryForm;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The options of {@code SET}.
 *
 * @param ifMissing the key must not exist
 * @param ifPresent the key must exist
 * @param returnsOld the reply is the old value
 * @param keepsExpiry the key expires when it would have expired without the command
 * @param expiry how the request says when the key expires
 * @param expiryIndex the index of the argument with this time
 */
record SetOptions(
        boolean ifMissing,
        boolean ifPresent,
        boolean returnsOld,
        boolean keepsExpiry,
        Optional<ExpiryForm> expiry,
        int expiryIndex) {

    /**
     * Reads the options from this index on.
     *
     * @throws CommandException if an option is unknown, or does not go with another
     */
    static SetOptions of(Call call, int first) {
        boolean ifMissing = false;
        boolean ifPresent = false;
        boolean returnsOld = false;
        boolean keepsExpiry = false;
        Optional<ExpiryForm> expiry = Optional.empty();
        int expiryIndex = 0;
        for (int i = first; i < call.count(); i++) {
            Optional<ExpiryForm> form = ExpiryForm.of(call.argument(i));
            if (call.isWord(i, "nx") && !ifPresent) {
                ifMissing = true;
            } else if (call.isWord(i, "xx") && !ifMissing) {
                ifPresent = true;
            } else if (call.isWord(i, "get")) {
                returnsOld = true;
            } else if (call.isWord(i, "keepttl") && expiry.isEmpty()) {
                keepsExpiry = true;
            } else if (form.isPresent()
                    && i + 1 < call.count()
                    && !keepsExpiry
                    && (expiry.isEmpty() || expiry.equals(form))) {
                expiry = form;
                expiryIndex = ++i;
            } else {
                throw CommandException.syntax();
            }
        }
        return new SetOptions(ifMissing, ifPresent, returnsOld, keepsExpiry, expiry, expiryIndex);
    }

    /**
     * Returns when the key expires, in milliseconds since 1970; empty if the request does not say it.
     *
     * @throws CommandException if the argument is not a valid time
     */
    OptionalLong expiryMillis(Call call) {
        return expiry.isPresent()
                ? OptionalLong.of(expiry.get().positiveMillis(call, expiryIndex))
                : OptionalLong.empty();
    }

    /** {@return whether the command sets the key} */
    boolean allow(boolean isPresent) {
        return isPresent ? !ifMissing : !ifPresent;
    }
}
