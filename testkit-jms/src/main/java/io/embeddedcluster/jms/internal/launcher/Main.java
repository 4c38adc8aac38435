package io.embeddedcluster.jms.internal.launcher;

import io.embeddedcluster.internal.command.SystemProgram;

/** The program {@code testkit-jms-standalone.jar}. */
public final class Main {

    private Main() {}

    /** Runs the command, and exits with its status. */
    public static void main(String... arguments) {
        SystemProgram.run("testkit-jms", "Artemis or ActiveMQ Classic", JmsOptions::new, arguments);
    }
}
