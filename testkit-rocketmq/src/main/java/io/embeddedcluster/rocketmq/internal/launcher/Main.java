package io.embeddedcluster.rocketmq.internal.launcher;

import io.embeddedcluster.internal.command.SystemProgram;

/** The program {@code testkit-rocketmq-standalone.jar}. */
public final class Main {

    private Main() {}

    /** Runs the command, and exits with its status. */
    public static void main(String... arguments) {
        SystemProgram.run("testkit-rocketmq", "RocketMQ", RocketMqOptions::new, arguments);
    }
}
