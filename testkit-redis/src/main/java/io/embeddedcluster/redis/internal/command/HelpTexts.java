package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.wire.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** The replies to {@code HELP}. They have the form of Redis, and our own words. */
public final class HelpTexts {

    private static final String INDENT = "    ";

    private HelpTexts() {}

    /**
     * Returns the reply for one command: a heading, and two lines for each subcommand.
     *
     * @param command in lower case
     */
    static Reply of(String command) {
        List<String> lines = new ArrayList<>();
        lines.add(command.toUpperCase(Locale.ROOT) + " <subcommand> [<arg> [value] [opt] ...]. Subcommands are:");
        for (String line :
                file().lines().filter(each -> each.startsWith(command + "|")).toList()) {
            String[] parts = line.substring(command.length() + 1).split(";", 3);
            lines.add((parts[0].toUpperCase(Locale.ROOT) + " " + parts[1]).strip());
            lines.add(INDENT + parts[2]);
        }
        lines.add("HELP");
        lines.add(INDENT + "Shows this text.");
        return Reply.of(lines.stream().<Reply>map(Reply.Status::new).toList());
    }

    /** {@return the full names of the subcommands of a command, without {@code HELP}} */
    public static List<String> subcommands(String command) {
        return file().lines()
                .filter(line -> line.startsWith(command + "|"))
                .map(line -> line.split(";", 2)[0])
                .toList();
    }

    private static String file() {
        try (InputStream file = HelpTexts.class.getResourceAsStream("help.txt")) {
            return new String(Objects.requireNonNull(file, "help.txt").readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
