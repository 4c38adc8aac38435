package io.embeddedcluster.parity.login;

/** The rules that a client meets. The real broker has a listener for each constant, and we have a cluster for each. */
enum Port {
    /** A login counts as long as the connection, or as the client's token. */
    LOGIN("PLAINTEXT", 0),
    /** A login ends, but not during a test. */
    RENEWED("RENEWED", 600_000),
    /** A login ends soon. */
    BRIEF("BRIEF", 1200),
    /** Clients do not log in. */
    OPEN("OPEN", 0);

    final String listener;
    final int lifetimeMillis;

    Port(String listener, int lifetimeMillis) {
        this.listener = listener;
        this.lifetimeMillis = lifetimeMillis;
    }
}
