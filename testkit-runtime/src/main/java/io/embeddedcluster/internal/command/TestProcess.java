package io.embeddedcluster.internal.command;

import io.embeddedcluster.internal.application.InstanceProcess;
import io.embeddedcluster.internal.engine.process.ProcessFamily;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One execution of a user's command, with the processes that it starts. Threading: one thread; the end of the JVM also closes it. */
final class TestProcess implements AutoCloseable {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);

    private final ProcessFamily family;
    private final Thread atExit;

    /** @param addresses as {@code key=value}; the command gets them in its environment */
    TestProcess(List<String> command, List<String> addresses, ProcessBuilder.Redirect output) throws IOException {
        List<String> words = new ArrayList<>(command);
        words.set(0, program(command.get(0), System.getenv("PATH"), System.getenv("PATHEXT")));
        ProcessBuilder builder =
                new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(output);
        addresses.stream()
                .map(line -> line.split("=", 2))
                .forEach(pair -> builder.environment().put(InstanceProcess.variable(pair[0]), pair[1]));
        family = new ProcessFamily(builder);
        atExit = new Thread(family::kill, "testkit-kill");
        Runtime.getRuntime().addShutdownHook(atExit);
        family.first().getOutputStream().close();
    }

    /** On Windows, {@code npm} is the file {@code npm.cmd}. A shell finds this file, but Java does not. */
    static String program(String name, @Nullable String path, @Nullable String endings) {
        if (path == null || endings == null || !name.matches("[\\w-]+")) {
            return name;
        }
        return Stream.of(path.split(File.pathSeparator, -1))
                .flatMap(folder -> Stream.of(endings.split(";", -1)).map(ending -> new File(folder, name + ending)))
                .filter(File::isFile)
                .map(File::getPath)
                .findFirst()
                .orElse(name);
    }

    /** {@return the exit status} */
    int awaitEnd(Duration limit) throws InterruptedException {
        long beginNanos = System.nanoTime();
        while (!family.first().waitFor(BETWEEN_LOOKS.toMillis(), TimeUnit.MILLISECONDS)) {
            family.noteChildren();
            if (System.nanoTime() - beginNanos > limit.toNanos()) {
                throw new IllegalStateException("the command has not ended within " + limit.toMinutes()
                        + " minutes (expected: a short test that ends by itself)");
            }
        }
        return family.first().exitValue();
    }

    // Reference programs#explorations: processes that your test command leaves behind | The testkit ends them. On
    // Windows and macOS, it misses a process whose parent has exited right after starting it
    @Override
    public void close() {
        family.kill();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException isExiting) {
            // The hook runs already, and finds no process.
        }
    }
}
