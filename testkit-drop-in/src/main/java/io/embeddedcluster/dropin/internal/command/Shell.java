package io.embeddedcluster.dropin.internal.command;

import com.google.gson.JsonParseException;
import io.embeddedcluster.dropin.internal.command.Invocation.Inside;
import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.config.ShownConfigs;
import io.embeddedcluster.internal.config.WrongInputException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Runs one command of {@code docker exec}. It starts no process. */
public final class Shell {
    // Reference drop-in#commands: `psql`, `pg_isready` | SQL after `-c`, or after `-f` in a `*.sql` file that you have
    // copied into the container. The options `-U`, `-d`, `-t`, `-A`, `-F`, `-q` and `ON_ERROR_STOP` work. The backslash
    // commands of psql do not
    private final Map<String, Program> programs = new TreeMap<>(TextTools.ALL);

    /** @param ofImage by their names, without a folder and without {@code .sh} */
    public Shell(Map<String, Program> ofImage) {
        programs.putAll(ofImage);
        programs.put("sh", call -> runScript(call, false));
        programs.put("bash", call -> runScript(call, true));
    }

    // Reference drop-in#refusals-and-errors: a mistake in a command that the test runs in the container | The command
    // prints an error. Its exit code is either 1 or the code that the real program has for this mistake
    /**
     * Runs a command. A wrong value ends the program with the exit code 1.
     *
     * @throws RefusedPartException if the testkit lacks the program or one of its features, unless the user ignores the program
     */
    public Output run(List<String> command, Inside inside) {
        return run(command, "", inside);
    }

    /** {@return the words of a line for {@code sh -c}; empty unless the line only starts one program} */
    public static Optional<List<String>> onlyCommand(String line, Map<String, String> variables) {
        try {
            return Optional.of(Script.parse(line, variables, false))
                    .filter(steps -> steps.size() == 1)
                    .map(steps -> steps.get(0).words().stream()
                            .dropWhile("exec"::equals)
                            .toList());
        } catch (IllegalArgumentException hasOtherSyntax) {
            return Optional.empty();
        }
    }

    private Output run(List<String> command, String input, Inside inside) {
        List<String> arguments = command.subList(1, command.size());
        if (command.get(0).matches("(?s)\\w+=.*") && !arguments.isEmpty()) {
            Map<String, String> variables = new HashMap<>(inside.variables());
            String[] pair = command.get(0).split("=", 2);
            variables.put(pair[0], pair[1]);
            return run(arguments, input, new Inside(variables, inside.files(), inside.names(), inside.addresses()));
        }
        // A whole line in the first word can have a password.
        String name = command.get(0).replaceFirst("(?s)[\\s=].*", "...").replaceAll(".*/|\\.sh$", "");
        try {
            return Optional.ofNullable(programs.get(name))
                    .orElseThrow(() ->
                            new IllegalArgumentException("this program (expected: one of " + programs.keySet() + ")"))
                    .run(new Invocation(arguments, input, inside));
        } catch (RefusedPartException ofScript) {
            throw ofScript;
        } catch (WrongInputException | NumberFormatException | JsonParseException error) {
            return Output.failure(1, name + ": " + error.getMessage());
        } catch (IllegalArgumentException lack) {
            // Reference drop-in#what-you-can-ignore: the name of a program, such as `apk` | If the test runs this
            // program in the container, nothing happens, and the call succeeds without output. Without the entry, the
            // testkit would refuse the call
            if (Settings.ignores(name)) {
                return Output.NONE;
            }
            throw new RefusedPartException(
                    "the command " + ShownConfigs.command(command) + " inside the container, because of "
                            + lack.getMessage(),
                    List.of(name));
        }
    }

    // Reference drop-in#commands: `sh -c`, `bash -c` | simple scripts with quotes, variables, lists of commands, pipes,
    // `$(seq 0 9)`, `2>&1` and `>/dev/null`, and in bash `{0..9}`. They can call `grep`, `wc -l`, `head`, `tail`,
    // `cat`, `echo` and `exit`. They cannot write into a file
    private Output runScript(Invocation call, boolean isBash) {
        Options options = new Options(call.arguments(), "-c|-l", "");
        if (!options.has("-c")) {
            throw new IllegalArgumentException("a script in a file (expected: -c with commands)");
        }
        Output earlier = Output.NONE;
        Output last = Output.NONE;
        boolean isSkipped = false;
        for (Script.Step step :
                Script.parse(options.words(1).get(0), call.inside().variables(), isBash)) {
            boolean isPiped = step.after().equals("|");
            isSkipped = isPiped ? isSkipped : step.after().equals(last.isSuccess() ? "||" : "&&");
            if (isSkipped) {
                continue;
            }
            if (step.words().get(0).equals("exit")) {
                return earlier.then(last)
                        .then(new Output(
                                step.words().size() > 1
                                        ? Integer.parseInt(step.words().get(1))
                                        : last.exitCode(),
                                "",
                                ""));
            }
            earlier = earlier.then(isPiped ? new Output(0, "", last.err()) : last);
            last = redirect(run(step.words(), isPiped ? last.out() : "", call.inside()), step.redirections());
        }
        return earlier.then(last);
    }

    /** The last redirection is closest to the program. */
    private static Output redirect(Output output, List<String> redirections) {
        String out = output.out();
        String err = output.err();
        for (int index = redirections.size() - 1; index >= 0; index--) {
            String redirection = redirections.get(index);
            out = redirection.equals("2>&1") ? err + out : redirection.startsWith("2") ? out : "";
            err = redirection.matches("[2&].*") ? "" : err;
        }
        return new Output(output.exitCode(), out, err);
    }
}
