package io.embeddedcluster.dropin.internal.command;

import io.embeddedcluster.dropin.internal.command.Invocation.Inside;
import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.config.ShownConfigs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Runs one command of {@code docker exec}. It starts no process. */
public final class Shell {
    private final Map<String, Program> programs = new TreeMap<>(TextTools.ALL);

    /** @param ofImage by their names, without a folder and without {@code .sh} */
    public Shell(Map<String, Program> ofImage) {
        programs.putAll(ofImage);
        programs.put("sh", this::runScript);
        programs.put("bash", this::runScript);
    }

    /**
     * Runs a command.
     *
     * @throws RefusedPartException if the testkit lacks the program or one of its features, unless the user ignores the program
     */
    public Output run(List<String> command, Inside inside) {
        return run(command, "", inside);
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
        } catch (IllegalArgumentException lack) {
            if (Settings.ignores(name)) {
                return Output.NONE;
            }
            throw new RefusedPartException(
                    "the command " + ShownConfigs.command(command) + " inside the container, because of "
                            + lack.getMessage(),
                    List.of(name));
        }
    }

    private Output runScript(Invocation call) {
        Options options = new Options(call.arguments(), "-c|-l", "");
        if (!options.has("-c")) {
            throw new IllegalArgumentException("a script in a file (expected: -c with commands)");
        }
        Output earlier = Output.NONE;
        Output last = Output.NONE;
        boolean isSkipped = false;
        for (Script.Step step :
                Script.parse(options.words(1).get(0), call.inside().variables())) {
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
