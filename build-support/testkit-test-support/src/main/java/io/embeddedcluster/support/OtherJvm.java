package io.embeddedcluster.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.engine.process.ChildProcesses;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a program in a separate JVM, with other limits, classes or variables than the JVM of the tests. The first full heap ends this JVM. */
public final class OtherJvm {

    private static final int LIMIT_MINUTES = 5;

    private OtherJvm() {}

    /** {@return the command for a program with these options of the JVM} Its variable {@code CLASSPATH} has the classes of the tests. */
    public static ProcessBuilder command(Class<?> program, String... options) {
        List<String> command =
                new ArrayList<>(List.of(ChildProcesses.java(), "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError"));
        command.addAll(List.of(options));
        command.add(program.getName());
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        return builder;
    }

    /** {@return all that a program has printed} It fails unless the program succeeds. */
    public static String run(Class<?> program, String... options) throws IOException, InterruptedException {
        return run(command(program, options));
    }

    /** {@return all that a command has printed} It fails unless the command succeeds. */
    public static String run(ProcessBuilder command) throws IOException, InterruptedException {
        Path output = Files.createTempFile("other-jvm", ".log");
        Process jvm = command.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            jvm.getOutputStream().close();
            boolean hasSucceeded = jvm.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES) && jvm.exitValue() == 0;
            String printed = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
            assertThat(hasSucceeded)
                    .as("the program succeeds within %d minutes:%n%s", LIMIT_MINUTES, printed)
                    .isTrue();
            return printed;
        } finally {
            jvm.destroyForcibly().waitFor();
            Files.delete(output);
        }
    }
}
