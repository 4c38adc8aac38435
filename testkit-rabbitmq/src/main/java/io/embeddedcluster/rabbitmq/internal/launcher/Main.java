package io.embeddedcluster.rabbitmq.internal.launcher;

import io.embeddedcluster.internal.command.SystemProgram;

/** The program {@code testkit-rabbitmq-standalone.jar}. */
public final class Main {

    private Main() {}

    /** Runs the command, and exits with its status. */
    public static void main(String... arguments) {
        SystemProgram.run("testkit-rabbitmq", "a RabbitMQ cluster", RabbitOptions::new, arguments);
    }
}
