package io.embeddedcluster.internal.command;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.internal.application.LinePort;
import io.embeddedcluster.internal.bridge.ProgramExplorer;
import io.embeddedcluster.internal.engine.Causes;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.text.Shown;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One execution of a test in any language. It gets the addresses of the clusters in its environment. Threading: the thread of the run. */
final class CommandTrial implements ProgramExplorer.Execution {

    // Reference programs#explorations: time limit | Your test command gets at most ten minutes. Within this limit, a
    // run with faults gets five minutes plus twice the time of a run without faults, and more for [a fault that lasts
    // minutes](faults-by-name.md#long-faults)
    private static final Duration EXPLORED_LIMIT = Duration.ofMinutes(10);
    private static final Duration VISIBLE_LIMIT = Duration.ofDays(1);

    private final LaunchedWorld launched;
    private final CommandOptions options;
    private final List<String> addresses;
    private volatile Optional<CheckFailedError> failedCheck = Optional.empty();
    private int lastStatus;

    CommandTrial(LaunchedWorld launched, CommandOptions options) {
        this.launched = launched;
        this.options = options;
        // Reference programs#explorations: the addresses in the environment of your test command | The variables
        // `REDIS_URL`, `RABBITMQ_URL` and `AMQP_URL` include the user and the password
        this.addresses = Stream.concat(
                        launched.logins().stream(),
                        launched.openLinks(options.ofWorld.links, options.ofWorld.databases).stream())
                .toList();
    }

    /** Starts new clusters for the test. */
    static CommandTrial start(List<LaunchedSystem> systems, CommandOptions options, long seed) {
        LaunchedWorld launched = LaunchedWorld.start(systems, seed, false);
        try {
            return new CommandTrial(launched, options);
        } catch (RuntimeException refusal) {
            launched.close();
            throw refusal;
        }
    }

    @Override
    public JoinedWorld world() {
        return launched.world();
    }

    // Reference programs#explorations: how the testkit [decides whether a run shows a bug](../explore-results.md) | It
    // looks at the exit status of your test command, at the time until the command exits, and at the requests that the
    // servers have seen
    @Override
    public void proceed() throws Throwable {
        if (options.application != null) {
            startApplication(
                    ProcessBuilder.Redirect.appendTo(launched.temporaryFile().toFile()));
        }
        Path file = launched.temporaryFile();
        lastStatus = run(ProcessBuilder.Redirect.to(file.toFile()), EXPLORED_LIMIT);
        if (lastStatus != 0) {
            throw failedCheck.isPresent()
                    ? failedCheck.get()
                    : CommandOutput.read(file).failure(lastStatus);
        }
    }

    /** {@return the exit status of the command} The user sees all output. */
    int runVisibly() throws IOException, InterruptedException {
        startApplication(ProcessBuilder.Redirect.PIPE);
        return run(ProcessBuilder.Redirect.INHERIT, VISIBLE_LIMIT);
    }

    private void startApplication(ProcessBuilder.Redirect output) {
        options.applicationCommand()
                .ifPresent(words -> world().process(
                                "application",
                                Objects.requireNonNullElse(options.instanceCount, 1),
                                new ProcessBuilder(words).redirectOutput(output)));
    }

    private int run(ProcessBuilder.Redirect output, Duration limit) throws IOException, InterruptedException {
        CommandTable effects = new CommandTable("command");
        new EffectCommands(world()).addTo(effects);
        try (LinePort port = new LinePort(
                        line -> Answer.of(() -> obey(effects, line)).line());
                TestProcess process = new TestProcess(
                        options.command,
                        Stream.concat(addresses.stream(), Stream.of(LinePort.EFFECTS_KEY + "=" + port.address()))
                                .toList(),
                        output)) {
            return process.awaitEnd(limit);
        }
    }

    private String obey(CommandTable effects, String line) {
        try {
            return effects.run(line);
        } catch (CheckFailedError failure) {
            failedCheck = Optional.of(failure);
            throw failure;
        }
    }

    @Override
    public String symptom(Throwable failure) {
        return Causes.anomaliesOf(failure).stream().findFirst().orElse("status " + lastStatus);
    }

    /** The testkit ends all processes that a command leaves behind. */
    @Override
    public boolean mayLeaveClients() {
        return options.application != null;
    }

    // Reference programs#explorations: your test command starts the application itself, and the application crashes
    // after a fault | The testkit sees only that the command has failed, which could also be a correct report of an
    // error. So it reports no bug, and lists the run as [not judged](../explore-results.md#not-judged). To let the
    // testkit see a crash, let it start the application: pass the start command with `--application`
    @Override
    public String withoutKills() {
        return "there is no --application; without it, a crash of the command also has no result";
    }

    @Override
    public String repetition(List<ArmedFault.Aim> aims, boolean needsCheck) {
        return "To repeat it, add this to the options of explore:\n\n"
                + aims.stream()
                        .map(aim -> "--fault " + Shown.argument(aim.toString()))
                        .collect(Collectors.joining(" "));
    }

    @Override
    public void close() {
        launched.close();
    }
}
