package io.embeddedcluster.internal.application;

import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.process.PauseSignals;
import io.embeddedcluster.internal.engine.process.ProcessFamily;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.internal.text.Shown;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.Instance;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** One start of an instance that is a process of the operating system, with the processes that it starts. Threading: any thread but an event loop. */
public final class InstanceProcess implements AutoCloseable {

    private static final int SHOWN_LINES = 20;

    private final ProcessFamily family;
    private final Process process;
    private final LinePort effects;
    private final String settings;

    /** The process has ended by itself with an error. */
    static final class EndedException extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        EndedException(int status) {
            super("the process has ended with status " + status);
        }
    }

    /** Starts the process. Call this constructor on a thread of the instance, so that an end with an error counts as the death of a thread. */
    public InstanceProcess(ProcessBuilder command, Instance instance, Function<String, Effects<String>> lists)
            throws IOException {
        effects = new LinePort(line -> addEffect(line, list -> lists.apply(list).by(instance)));
        ProcessBuilder own = new ProcessBuilder(command.command())
                .directory(command.directory())
                .redirectErrorStream(true)
                .redirectOutput(command.redirectOutput());
        own.environment().clear();
        own.environment().putAll(command.environment());
        own.environment().put("INSTANCE_NAME", instance.name());
        own.environment().put(variable(LinePort.EFFECTS_KEY), effects.address());
        instance.properties()
                .forEach((key, value) -> own.environment().put(variable(key.toString()), value.toString()));
        settings = own.command() + " " + own.environment().values();
        try {
            family = new ProcessFamily(own);
            process = family.first();
        } catch (IOException e) {
            effects.close();
            throw e;
        }
        new Thread(
                        () -> watch(
                                instance.name(),
                                Optional.ofNullable(own.redirectOutput().file())),
                        "watcher of the process")
                .start();
    }

    /** {@return the environment variable for a key such as {@code bootstrap.servers}} */
    public static String variable(String key) {
        return key.toUpperCase(Locale.ROOT).replaceAll("\\W", "_");
    }

    private static String addEffect(String line, Function<String, Effects<String>> lists) {
        String[] words = line.split("\\s+", 3);
        if (words.length < 3 || !words[0].equals("effect")) {
            return Lines.error(line + " (expected: " + LinePort.EFFECT_USAGE + ")");
        }
        try {
            lists.apply(words[1]).add(words[2]);
            return "ok";
        } catch (IllegalArgumentException | IllegalStateException refusal) {
            return Lines.error(String.valueOf(refusal.getMessage()));
        }
    }

    /** A process stands still if nobody reads its output. */
    private void watch(String name, Optional<File> log) {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            output.lines().forEach(line -> System.out.println(Shown.line(name) + ": " + Shown.output(line)));
        } catch (IOException | UncheckedIOException isClosed) {
            // The end of the process has closed the stream.
        }
        int status = process.onExit().join().exitValue();
        if (status != 0) {
            EndedException ended = new EndedException(status);
            log.ifPresent(file -> ended.addSuppressed(new Note("The end of the output of " + name + ":\n"
                    + String.join("\n", ProcessOutput.lastLines(file.toPath(), SHOWN_LINES)))));
            throw ended;
        }
    }

    /** {@return whether the arguments or the environment of the process have an address with the port of this address} */
    boolean hasGot(String address) {
        return Pattern.compile(":" + HostPort.portOf(address) + "\\b")
                .matcher(settings)
                .find();
    }

    /** As {@code kill -9}. */
    void kill() {
        family.kill();
        effects.close();
    }

    /** Sends {@code STOP} or {@code CONT}. On Windows, only the connections of a paused instance stand still. */
    void signal(String name) {
        if (PauseSignals.areAvailable()) {
            family.all().forEach(each -> PauseSignals.send(name, each.pid()));
        }
    }

    /** Asks the processes to end, and waits for them. An interrupt kills them. */
    @Override
    public void close() {
        List<ProcessHandle> all = family.all();
        all.forEach(ProcessHandle::destroy);
        try {
            Polling.await(
                    "the process has ended",
                    InstanceControl.SHUTDOWN_LIMIT,
                    () -> all.stream().noneMatch(ProcessFamily::lives));
        } finally {
            kill();
        }
    }
}
