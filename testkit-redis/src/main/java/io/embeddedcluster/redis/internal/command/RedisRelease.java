package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A release of Redis or Valkey, as clients see it: its version, and the commands, options, configs and fields of replies that it does not have yet. Inside a server, all
 * commands exist in each release.
 *
 * <p>Not modelled: the commands that are newer than Redis 7.4, and older forms of {@code INFO}, {@code CLIENT LIST} and {@code COMMAND}.
 */
public final class RedisRelease {

    /** The key of the release among the configs of a server. It is no parameter. */
    public static final String SETTING = "release";

    /** The release whose commands the servers have. */
    public static final String DEFAULT = "7.4";

    /** The releases of Redis, the oldest first. */
    public static final List<String> OF_REDIS =
            List.of("5.0", "6.0", "6.2", "7.0", "7.2", DEFAULT, "8.0", "8.2", "8.4", "8.6", "8.8");

    /** The releases of Valkey, the oldest first. */
    public static final List<String> OF_VALKEY = List.of("7.2", "8.0", "8.1", "9.0", "9.1");

    /** The name of a release of Valkey begins with this text. */
    public static final String VALKEY = "valkey-";

    /** Valkey names this version to clients that know only Redis. */
    private static final String FORKED = "7.2.4";

    /** The patterns need only the begin of an argument. */
    private static final int MOST_MATCHED_BYTES = 48;

    private static final Pattern NO_WORD = Pattern.compile("\\s|^$");

    private final String number;
    private final boolean isValkey;
    private final Set<String> missingCommands = new TreeSet<>();
    private final Map<String, Set<String>> missingParts = new LinkedHashMap<>();
    private final Map<String, List<Pattern>> missingOptions = new LinkedHashMap<>();

    /**
     * Reads what a release lacks.
     *
     * @param name as in {@code 6.2} or {@code valkey-8.1}
     * @throws IllegalArgumentException if the testkit does not know the release
     */
    public RedisRelease(String name) {
        isValkey = name.startsWith(VALKEY);
        number = isValkey ? name.substring(VALKEY.length()) : name;
        if (!(isValkey ? OF_VALKEY : OF_REDIS).contains(number)) {
            throw new IllegalArgumentException("redisVersion: " + name + " (expected: one of " + OF_REDIS + ", or "
                    + VALKEY + " and one of " + OF_VALKEY + ")");
        }
        String level = isValkey && number.startsWith("8.") ? "7.3" : number;
        if (isBefore(level, DEFAULT)) {
            additions().filter(fields -> isBefore(level, fields[0])).forEach(this::leaveOut);
        }
    }

    /** Each part of a release has one digit. */
    private static boolean isBefore(String release, String other) {
        return release.compareTo(other) < 0;
    }

    private static Stream<String[]> additions() {
        try (InputStream in = Objects.requireNonNull(RedisRelease.class.getResourceAsStream("additions.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .map(line -> line.split(" ", 3));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void leaveOut(String[] fields) {
        for (String command : fields[1].split(",", -1)) {
            String[] withPart = command.split(":", 2);
            if (withPart.length == 2) {
                missingParts
                        .computeIfAbsent(withPart[0], first -> new TreeSet<>())
                        .add(withPart[1]);
            } else if (fields.length == 2) {
                missingCommands.add(command);
            } else {
                missingOptions
                        .computeIfAbsent(command, first -> new ArrayList<>())
                        .add(Pattern.compile(fields[2], Pattern.DOTALL));
            }
        }
    }

    /** {@return whether the release lacks a command, or a subcommand such as {@code client|setinfo}} */
    public boolean lacks(String name) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        return missingCommands.contains(lowerCase)
                || missingCommands.contains(lowerCase.split("\\|", 2)[0]);
    }

    /** {@return whether the release lacks this name of a config} */
    public boolean lacksConfig(String name) {
        return lacksPart("config", name);
    }

    /** {@return whether the table {@code redis} of scripts lacks this name} */
    public boolean lacksInScripts(String name) {
        return lacksPart("redis", name);
    }

    private boolean lacksPart(String command, String part) {
        return missingParts.getOrDefault(command, Set.of()).contains(part.toLowerCase(Locale.ROOT));
    }

    /** {@return the reply to a command or a subcommand, without the fields of later releases} */
    public Reply shown(String name, Reply reply) {
        String command = missingParts.isEmpty() ? name : name.split("\\|", 2)[0];
        if (!(reply instanceof Reply.Many many) || !missingParts.containsKey(command)) {
            return reply;
        }
        boolean isLonger = lacksPart(command, Integer.toString(many.elements().size()));
        return isLonger
                ? Reply.of(many.elements().subList(0, many.elements().size() - 1))
                : withoutFields(command, many);
    }

    private Reply withoutFields(String command, Reply reply) {
        if (!(reply instanceof Reply.Many many)) {
            return reply;
        }
        List<String> words = Reply.words(many);
        return new Reply.Many(
                many.type(),
                IntStream.range(0, words.size())
                        .filter(index -> many.type() != '%' || !lacksPart(command, words.get(index - index % 2)))
                        .mapToObj(
                                index -> withoutFields(command, many.elements().get(index)))
                        .toList());
    }

    /** {@return the error for a request of a client or a script, if it needs a later release} */
    public Optional<CommandException> refusal(List<Bytes> request) {
        if (missingCommands.isEmpty()) {
            return Optional.empty();
        }
        String name = word(request.get(0));
        if (missingCommands.contains(name)) {
            return Optional.of(CommandTable.unknownCommand(request));
        } else if (request.size() > 1 && missingCommands.contains(name + "|" + word(request.get(1)))) {
            return Optional.of(CommandTable.unknownSubcommand(request));
        }
        List<Pattern> options = missingOptions.getOrDefault(name, List.of());
        String arguments = options.isEmpty()
                ? ""
                : request.stream().skip(1).map(RedisRelease::word).collect(Collectors.joining(" "));
        return options.stream().anyMatch(option -> option.matcher(arguments).matches())
                ? Optional.of(CommandException.syntax())
                : Optional.empty();
    }

    private static String word(Bytes argument) {
        String begin = argument.slice(0, Math.min(argument.length(), MOST_MATCHED_BYTES))
                .text();
        return NO_WORD.matcher(begin).replaceAll("_").toLowerCase(Locale.ROOT);
    }

    /** {@return whether the real server has commands that no server of the testkit has} */
    public boolean hasNewerCommands() {
        return isBefore(DEFAULT, number);
    }

    /** {@return the version of the product itself, as in {@code 6.2.0}} */
    public String version() {
        return number + ".0";
    }

    /** {@return the version for clients that know only Redis} */
    public String redisVersion() {
        return isValkey ? FORKED : version();
    }

    /** {@return the fields with which {@code INFO} begins} */
    public Map<String, ?> versionFields() {
        return isValkey
                ? Information.fields("redis_version", FORKED, "server_name", "valkey", "valkey_version", version())
                : Information.fields("redis_version", version());
    }

    /** {@return the name of the server in {@code HELLO}} */
    public String serverName() {
        return hasOwnNames() ? "valkey" : "redis";
    }

    /** {@return the field of {@code INFO} that says whether the server is in a cluster} */
    public String modeField() {
        return hasOwnNames() ? "server_mode" : "redis_mode";
    }

    private boolean hasOwnNames() {
        return isValkey && !isBefore(number, "8.0");
    }
}
