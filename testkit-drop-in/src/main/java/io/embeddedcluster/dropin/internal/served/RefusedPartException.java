package io.embeddedcluster.dropin.internal.served;

import java.util.Collection;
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

    /** {@return a sentence with the setting that lets the test go on, after a space; empty for another kind of refusal} */
    public static Optional<String> advice(RuntimeException refusal) {
        return refusal instanceof RefusedPartException part
                ? Optional.of(" If the test does not need this, set -D" + part.setting + ".")
                : Optional.empty();
    }
}
