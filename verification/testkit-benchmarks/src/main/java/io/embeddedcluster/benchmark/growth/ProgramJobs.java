package io.embeddedcluster.benchmark.growth;

import io.embeddedcluster.benchmark.row.Java;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The commands of the stand-alone program for all systems. Each run has a new process, and all its processor time counts. */
final class ProgramJobs {

    private final BufferedWriter commands;
    private final BufferedReader answers;

    private ProgramJobs(Run run, String arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Java.PROGRAM,
                Growth.QUICK_COMPILER,
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                "-cp",
                System.getProperty("java.class.path"),
                "io.embeddedcluster.internal.command.WorldProgram"));
        command.addAll(List.of(arguments.split(" ", -1)));
        Process process = run.count(new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start());
        commands = run.own(process.outputWriter(StandardCharsets.UTF_8));
        answers = process.inputReader(StandardCharsets.UTF_8);
        if (answers.lines().noneMatch("ready"::equals)) {
            throw new IllegalStateException("the program ended before it was ready");
        }
    }

    static void commands(Run run) throws Exception {
        ProgramJobs program = new ProgramJobs(run, "start --history kafka --brokers 1 --quorum 1 --topic orders");
        run.each("`produce` each", i -> program.ask("produce orders order-" + i));
        run.each("`effect` 100 times for each", i -> {
            for (int part = 0; part < 50; part++) {
                program.ask("effect shipments " + i + "-" + part, "effect invoices " + i + "-" + part);
            }
        });
        run.once(
                "`records`, `check-effects`, `check`, `findings` and `journal`",
                () -> program.ask(
                        "records orders",
                        "check-effects invoices once effects=shipments",
                        "check",
                        "findings",
                        "journal"));
    }

    private void ask(String... lines) throws IOException {
        for (String line : lines) {
            commands.write(line + "\n");
            commands.flush();
            String answer = answers.readLine();
            if (answer == null || !answer.startsWith("ok")) {
                throw new IllegalStateException(line + ": " + answer);
            }
        }
    }
}
