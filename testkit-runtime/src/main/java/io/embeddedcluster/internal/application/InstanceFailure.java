package io.embeddedcluster.internal.application;

import io.embeddedcluster.internal.text.Shown;
import org.jspecify.annotations.Nullable;

/** A thread or the factory of an instance has thrown an exception, or the factory or {@code close()} has not returned. */
public final class InstanceFailure extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    InstanceFailure(String message, @Nullable Throwable cause) {
        super(Shown.output(message), cause);
    }

    /** {@return the first line of the message, as one part of a sentence} */
    public String story() {
        return String.valueOf(getMessage())
                .lines()
                .findFirst()
                .orElse("")
                .replace(" has failed: its thread ", "'s thread ");
    }

    /** {@return whether the whole instance is dead, because it is a process that has ended} */
    public boolean isEndOfProcess() {
        return getCause() instanceof InstanceProcess.EndedException;
    }
}
