package io.embeddedcluster.internal.kafka.login;

import org.jspecify.annotations.Nullable;

/** The broker refuses a login. The message is for the client, which must not learn which part of its credentials is wrong. */
public final class LoginRefusedException extends Exception {

    private static final long serialVersionUID = 1L;

    /** A reason can quote a name of any length that the client has sent. */
    private static final int MAX_REASON_CHARS = 400;

    private final String detail;

    /** Refuses with a text for the client. */
    LoginRefusedException(String message) {
        this(message, "");
    }

    /** Refuses with a text for the client, and a detail that only the journal gets. */
    LoginRefusedException(@Nullable String message, String detail) {
        super(message);
        this.detail = detail;
    }

    /** Refuses with the general text for invalid credentials, which {@link #orElse} adds. */
    static LoginRefusedException because(String detail) {
        return new LoginRefusedException(null, detail);
    }

    /** Returns this refusal, with the given text for the client if it has no text yet. */
    LoginRefusedException orElse(String message) {
        return getMessage() != null ? this : new LoginRefusedException(message, detail);
    }

    /** {@return the sentence for the journal} */
    public String reason() {
        String reason = getMessage() + (detail.isEmpty() ? "" : " (" + detail + ")");
        return reason.substring(0, Math.min(reason.length(), MAX_REASON_CHARS));
    }
}
