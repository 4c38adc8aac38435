package io.embeddedcluster.internal.application;

import org.jspecify.annotations.Nullable;

/** A thread or the factory of an instance has thrown an exception, or the factory has not returned. */
public final class InstanceFailure extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    InstanceFailure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
