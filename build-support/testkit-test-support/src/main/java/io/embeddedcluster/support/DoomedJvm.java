package io.embeddedcluster.support;

import io.embeddedcluster.internal.engine.process.ChildProcesses;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** A JVM on Linux that a test kills. It runs in a process group of its own, below a parent that never reaps it. */
public final class DoomedJvm implements AutoCloseable {

    private final Process parent;

    /** The ways in which a build dies. */
    public enum Death {
        /** As {@code kill -9} for the whole process group. */
        OF_GROUP,
        /** As {@code kill -9} for the JVM alone, which stays a zombie. */
        UNREAPED
    }

    /** Starts a main class of the test. */
    public DoomedJvm(Class<?> main) throws IOException {
        ProcessBuilder command = new ProcessBuilder(
                        "/bin/sh",
                        "-c",
                        "PATH=$PATH:/usr/bin:/bin; exec setsid sh -c '\"$@\" & exec sleep 600 >&-' sh \"$@\"",
                        "sh",
                        ChildProcesses.java(),
                        "-XX:TieredStopAtLevel=1",
                        main.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        command.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        parent = command.start();
    }

    /** {@return the next line that the JVM prints} */
    public String readLine() throws IOException {
        return Objects.requireNonNull(parent.inputReader(StandardCharsets.UTF_8).readLine(), "the JVM has ended");
    }

    /** Kills the JVM. */
    public void die(Death death) throws IOException {
        if (death == Death.UNREAPED) {
            parent.children().forEach(ProcessHandle::destroyForcibly);
        } else {
            close();
        }
    }

    @Override
    public void close() throws IOException {
        if (parent.isAlive()) {
            new ProcessBuilder("/bin/sh", "-c", "kill -s KILL -- -" + parent.pid())
                    .start()
                    .onExit()
                    .join();
            parent.onExit().join();
        }
    }
}
