package io.embeddedcluster.zeromq.internal.launcher;

import io.embeddedcluster.internal.command.SystemProgram;

/** The program {@code testkit-zeromq-standalone.jar}. */
public final class Main {

    private Main() {}

    /** Runs the command, and exits with its status. */
    public static void main(String... arguments) {
        SystemProgram.run("testkit-zeromq", "a link between ZeroMQ sockets", ZeroMqOptions::new, arguments);
    }
}
