package io.embeddedcluster.dropin.internal.command;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result of a program. */
public record Output(int exitCode, String out, String err) {
    /** A success without words. */
    public static final Output NONE = of("");

    /** {@return a success} */
    public static Output of(String out) {
        return new Output(0, out, "");
    }

    /** {@return a success with one line for each text} */
    public static Output ofLines(Stream<String> lines) {
        return of(lines.map(line -> line + "\n").collect(Collectors.joining()));
    }

    /** {@return a failure with one line} */
    public static Output failure(int exitCode, String line) {
        return new Output(exitCode, "", line + "\n");
    }

    boolean isSuccess() {
        return exitCode == 0;
    }

    /** {@return the words of both programs, and the exit code of the later program} */
    Output then(Output later) {
        return new Output(later.exitCode, out + later.out, err + later.err);
    }
}
