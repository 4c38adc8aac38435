package io.embeddedcluster.dropin.internal.served;

import io.embeddedcluster.internal.config.WrongInputException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The servers cannot act on some parts of a container, but they can run without these parts. */
public final class RefusedPartException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final String setting;

    /** @param names under which the user can ignore the parts */
    public RefusedPartException(String message, Collection<String> names) {
        super(message);
        setting = Settings.ignoring(names);
    }

    /** Lets the servers take one part. If they refuse it, and it has no error of the user, the refusal names the part. */
    public static void attempt(String name, Runnable taking) {
        try {
            taking.run();
        } catch (IllegalArgumentException refusal) {
            throw WrongInputException.isBehind(refusal)
                    ? refusal
                    : new RefusedPartException(String.valueOf(refusal.getMessage()), List.of(name));
        }
    }

    /** {@return a sentence with the setting that lets the test go on, after a space; empty for another kind of refusal} */
    public static Optional<String> advice(RuntimeException refusal) {
        return refusal instanceof RefusedPartException part
                ? Optional.of(" If the test does not need this, set -D" + part.setting + ".")
                : Optional.empty();
    }
}
