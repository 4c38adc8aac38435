package io.embeddedcluster.internal.command;

import io.embeddedcluster.internal.application.Lines;
import io.embeddedcluster.internal.config.SavedText;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;

/** Reads one command per line and answers each with one line. Ends at {@code quit} or at the end of the input. */
public final class CommandLoop {

    private static final String QUIT = "quit";

    private static final String COMMENT = "#";

    /** How the commands have ended. */
    public enum End {
        /** The input had no command. */
        NO_COMMAND,
        /** The input has ended, or the last command was {@code quit}. */
        DONE,
        /** A command has failed, and the loop was asked to stop at the first error. */
        FAILED
    }

    private final CommandTable commands;

    /** Adds {@code help} and {@code quit} to the commands of a cluster. */
    public CommandLoop(CommandTable commands) {
        this.commands = commands;
        // Reference programs#general-commands: `help` | lists the commands
        commands.ask("help", 0, words -> String.join("; ", commands.usages().toList()));
        // Reference programs#general-commands: `quit` | ends the program
        commands.ask(QUIT, 0, words -> "");
    }

    // Reference programs#commands: A line that begins with `#` is a comment. The program accepts CRLF and byte order
    // marks.
    /** Executes one command. If it fails, the answer gives the reason. */
    public Answer obey(String line) {
        String command = line.strip();
        if (command.startsWith(COMMENT)) {
            return Answer.of(() -> "");
        }
        if (command.indexOf(SavedText.UNREADABLE) >= 0) {
            return Answer.error("a line with bytes that are not UTF-8 (expected: a script in UTF-8)");
        }
        Answer answer = Answer.of(() -> commands.run(command));
        return command.equals(QUIT) ? answer.last() : answer;
    }

    /**
     * Executes all commands, even after an error.
     *
     * @throws IOException if the input cannot be read
     */
    public End run(Reader in, PrintWriter out) throws IOException {
        return run(in, out, false);
    }

    End run(Reader in, PrintWriter out, boolean stopsAtError) throws IOException {
        End end = End.NO_COMMAND;
        for (String line = Lines.read(in); line != null; line = Lines.read(in)) {
            if (line.isBlank()) {
                continue;
            }
            end = End.DONE;
            Answer answer = obeyIfShort(line);
            out.println(answer.line());
            out.flush();
            if (stopsAtError && answer.isError()) {
                return End.FAILED;
            }
            if (answer.isLast()) {
                break;
            }
        }
        return end;
    }

    private Answer obeyIfShort(String line) {
        return Lines.refusal(line).map(refusal -> new Answer(refusal, false)).orElseGet(() -> obey(line));
    }
}
