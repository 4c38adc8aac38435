package io.embeddedcluster.internal.command;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.internal.application.LinePort;
import io.embeddedcluster.internal.explore.Trial;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One execution of a test in any language. It gets the addresses of the clusters in its environment. Threading: the thread of the run. */
final class CommandTrial implements Trial {

    private final LaunchedWorld launched;
    private final List<String> addresses;
    private final List<String> command;
    private volatile Optional<CheckFailedError> failedCheck = Optional.empty();

    private int lastStatus;

    CommandTrial(LaunchedWorld launched, List<String> links, List<String> command) {
        this.launched = launched;
        this.addresses = launched.openLinks(links);
        this.command = command;
    }

    @Override
    public JoinedWorld world() {
        return launched.world();
    }

    @Override
    public void proceed() throws Throwable {
        Path file = Files.createTempFile("embedded-cluster-", ".out");
        try {
            int status = run(ProcessBuilder.Redirect.to(file.toFile()));
            if (status != 0) {
                lastStatus = status;
                throw failedCheck.isPresent()
                        ? failedCheck.get()
                        : CommandOutput.read(file).failure(status);
            }
        } finally {
            // Windows refuses to delete the file while a killed child still has it.
            if (!file.toFile().delete()) {
                file.toFile().deleteOnExit();
            }
        }
    }

    /** {@return the exit status of the command} */
    int run(ProcessBuilder.Redirect output) throws IOException, InterruptedException {
        CommandTable effects = new CommandTable("command");
        new EffectCommands(world()).addTo(effects);
        try (LinePort port = new LinePort(
                        line -> Answer.of(() -> obey(effects, line)).line());
                TestProcess process = new TestProcess(
                        command,
                        Stream.concat(addresses.stream(), Stream.of(LinePort.EFFECTS_KEY + "=" + port.address()))
                                .toList(),
                        output)) {
            return process.awaitEnd();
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
        return Trial.anomalyOf(failure).orElse("status " + lastStatus);
    }

    /** The testkit ends all processes that a command leaves behind. */
    @Override
    public boolean mayLeaveClients() {
        return false;
    }

    @Override
    public String repetition(List<ArmedFault.Aim> aims, boolean needsCheck) {
        return "To repeat it, add this to the options of explore:\n\n"
                + aims.stream().map(aim -> "--fault \"" + aim + "\"").collect(Collectors.joining(" "));
    }
}
