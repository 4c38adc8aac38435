package io.embeddedcluster.redis.internal.command.acl;

import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.ScanOptions;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Commands, keys and channels that a user may use together. */
final class Selector {

    private static final String ANY = "*";

    private final CommandRules commands = new CommandRules();
    private final Map<String, KeyAccess> keys = new LinkedHashMap<>();
    private final Set<String> channels = new LinkedHashSet<>();

    /** @throws IllegalArgumentException with the reason of Redis, if the rule is wrong */
    void apply(String rule) {
        String word = rule.toLowerCase(Locale.ROOT);
        switch (word) {
            case "allkeys", "~*" -> {
                keys.clear();
                keys.put(ANY, KeyAccess.ALL);
            }
            case "allchannels", "&*" -> {
                channels.clear();
                channels.add(ANY);
            }
            case "resetkeys" -> keys.clear();
            case "resetchannels" -> channels.clear();
            case "allcommands" -> commands.add("+@all");
            case "nocommands" -> commands.add("-@all");
            default -> add(rule, word);
        }
    }

    private void add(String rule, String word) {
        if (word.startsWith("+") || word.startsWith("-")) {
            commands.add(word);
        } else if (word.matches("(%[rw]+)?~\\S*")) {
            requireNotAll(hasAllKeys(), "keys", "patterns");
            String letters = word.substring(0, word.indexOf('~'));
            keys.merge(
                    rule.substring(letters.length() + 1),
                    letters.isEmpty() ? KeyAccess.ALL : new KeyAccess(letters.contains("r"), letters.contains("w")),
                    KeyAccess::plus);
        } else if (word.matches("&\\S*")) {
            requireNotAll(channels.contains(ANY), "channels", "channels");
            channels.add(rule.substring(1));
        } else {
            throw new IllegalArgumentException("Syntax error");
        }
    }

    private static void requireNotAll(boolean hasAll, String kind, String elements) {
        if (hasAll) {
            throw new IllegalArgumentException("Adding a pattern after the * pattern (or the 'all" + kind
                    + "' flag) is not valid and does not have any effect. Try 'reset" + kind
                    + "' to start with an empty list of " + elements);
        }
    }

    private boolean hasAllKeys() {
        KeyAccess access = keys.get(ANY);
        return access != null && access.covers(KeyAccess.ALL);
    }

    boolean allowsAll() {
        return commands.allowAll() && hasAllKeys() && channels.contains(ANY);
    }

    Optional<Denial> denial(CommandTable.Entry command, List<Bytes> request) {
        CommandSpec spec = command.spec();
        if (!spec.flags().contains("no_auth") && !commands.allow(spec, request)) {
            return Optional.of(new Denial(Denial.Reason.COMMAND, spec.name()));
        }
        if (spec.flags().contains("pubsub")) {
            return channelsOf(spec, request).stream()
                    .filter(channel -> !allowsChannel(channel, spec.name().equals("psubscribe")))
                    .findFirst()
                    .map(channel -> new Denial(Denial.Reason.CHANNEL, channel.text()));
        }
        List<Bytes> named = command.keys().apply(request);
        return IntStream.range(0, named.size())
                .filter(index -> !allowsKey(named.get(index), KeyAccess.of(spec, request, index == 0)))
                .mapToObj(named::get)
                .findFirst()
                .or(() -> spec.name().startsWith("sort") ? refusedPatternOfSort(request) : Optional.empty())
                .map(key -> new Denial(Denial.Reason.KEY, key.text()));
    }

    /** With {@code BY} or {@code GET}, the data decides which keys the command reads. */
    private Optional<Bytes> refusedPatternOfSort(List<Bytes> request) {
        boolean readsAll = keys.containsKey(ANY) && keys.get(ANY).reads();
        return request.stream()
                .skip(2)
                .filter(word -> !readsAll && word.text().contains(ANY))
                .findFirst();
    }

    private static List<Bytes> channelsOf(CommandSpec command, List<Bytes> request) {
        return switch (command.name()) {
            case "publish", "spublish" -> request.subList(1, 2);
            case "subscribe", "ssubscribe", "psubscribe" -> request.subList(1, request.size());
            default -> List.of();
        };
    }

    private boolean allowsKey(Bytes key, KeyAccess needed) {
        return keys.entrySet().stream().anyMatch(rule -> rule.getValue().covers(needed) && matches(rule.getKey(), key));
    }

    /** A client can subscribe to a pattern only if a rule has the very same pattern. */
    boolean allowsChannel(Bytes channel, boolean isPattern) {
        return channels.contains(ANY)
                || channels.stream().anyMatch(rule -> isPattern ? rule.equals(channel.text()) : matches(rule, channel));
    }

    private static boolean matches(String pattern, Bytes name) {
        return ScanOptions.pattern(Bytes.of(pattern)).test(name);
    }

    /** {@return rules that make this selector} */
    List<String> rules() {
        return Stream.of(
                        keyRules(),
                        channels.contains(ANY) ? List.<String>of() : List.of("resetchannels"),
                        channelRules(),
                        commands.rules())
                .flatMap(List::stream)
                .toList();
    }

    /** {@return names and values for {@code ACL GETUSER}} */
    List<Reply> fields() {
        return Stream.of(
                        "commands",
                        String.join(" ", commands.rules()),
                        "keys",
                        String.join(" ", keyRules()),
                        "channels",
                        String.join(" ", channelRules()))
                .map(Reply::of)
                .toList();
    }

    private List<String> keyRules() {
        return keys.entrySet().stream()
                .map(rule -> rule.getValue().prefix() + rule.getKey())
                .toList();
    }

    private List<String> channelRules() {
        return channels.stream().map(channel -> "&" + channel).toList();
    }
}
