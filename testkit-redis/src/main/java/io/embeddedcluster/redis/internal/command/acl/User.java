package io.embeddedcluster.redis.internal.command.acl;

import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A user with passwords and rights.
 *
 * @spec https://redis.io/docs/latest/commands/acl-setuser/ ACL SETUSER
 */
public final class User {

    private static final String SANITIZES = "sanitize-payload";

    private final String name;
    private final Set<String> passwordHashes = new LinkedHashSet<>();

    /** The first selector has the rules without parentheses. */
    private final List<Selector> selectors = new ArrayList<>(List.of(new Selector()));

    private boolean isOn;
    private boolean takesAnyPassword;
    private String payloadFlag = SANITIZES;

    /**
     * Makes a user.
     *
     * @param rules a selector can be one rule, or several words from its opening to its closing parenthesis
     * @throws CommandException if the name or a rule is wrong
     */
    public User(String name, List<String> rules) {
        if (name.chars().anyMatch(letter -> letter == 0 || Character.isWhitespace(letter))) {
            throw new CommandException("ERR Usernames can't contain spaces or null characters");
        }
        this.name = name;
        Iterator<String> words = rules.iterator();
        while (words.hasNext()) {
            String rule = nextRule(words);
            try {
                apply(rule);
            } catch (IllegalArgumentException wrong) {
                throw new CommandException("ERR Error in ACL SETUSER modifier '" + rule + "': " + wrong.getMessage());
            }
        }
    }

    private static String nextRule(Iterator<String> words) {
        String first = words.next();
        StringBuilder rule = new StringBuilder(first);
        while (first.startsWith("(") && rule.charAt(rule.length() - 1) != ')') {
            if (!words.hasNext()) {
                throw new CommandException("ERR Unmatched parenthesis in acl selector starting at '" + first + "'.");
            }
            rule.append(' ').append(words.next());
        }
        return rule.toString();
    }

    private void apply(String rule) {
        String word = rule.toLowerCase(Locale.ROOT);
        switch (word) {
            case "" -> {}
            case "on", "off" -> isOn = word.equals("on");
            case SANITIZES, "skip-sanitize-payload" -> payloadFlag = word;
            case "nopass", "resetpass" -> {
                takesAnyPassword = word.equals("nopass");
                passwordHashes.clear();
            }
            case "clearselectors" -> selectors.subList(1, selectors.size()).clear();
            case "reset" ->
                List.of("resetpass", "resetkeys", "resetchannels", "off", SANITIZES, "clearselectors", "-@all")
                        .forEach(this::apply);
            default -> applyWithSign(rule);
        }
    }

    private void applyWithSign(String rule) {
        switch (rule.charAt(0)) {
            case '>', '#' -> {
                passwordHashes.add(hashOfRule(rule));
                takesAnyPassword = false;
            }
            case '<', '!' -> {
                if (!passwordHashes.remove(hashOfRule(rule))) {
                    throw new IllegalArgumentException(
                            "The password you are trying to remove from the user does not exist");
                }
            }
            case '(' -> {
                Selector added = new Selector();
                Arrays.stream(rule.substring(1, rule.length() - 1).split(" ", -1))
                        .filter(word -> !word.isEmpty())
                        .forEach(added::apply);
                selectors.add(added);
            }
            default -> selectors.get(0).apply(rule);
        }
    }

    private static String hashOfRule(String rule) {
        if (rule.startsWith(">") || rule.startsWith("<")) {
            return hash(rule.substring(1));
        }
        if (!rule.matches(".[0-9a-f]{64}")) {
            throw new IllegalArgumentException(
                    "The password hash must be exactly 64 characters and contain only lowercase hexadecimal characters");
        }
        return rule.substring(1);
    }

    private static String hash(String password) {
        return Bytes.of(password).digest("SHA-256");
    }

    /** {@return this user after further rules} */
    User with(List<String> more) {
        List<String> all = rules();
        all.addAll(more);
        return new User(name, all);
    }

    public String name() {
        return name;
    }

    boolean isOn() {
        return isOn;
    }

    boolean takesAnyPassword() {
        return takesAnyPassword;
    }

    boolean accepts(String password) {
        return isOn && (takesAnyPassword || passwordHashes.contains(hash(password)));
    }

    /** {@return why no selector allows a request; empty if a selector allows it} */
    Optional<Denial> denial(CommandTable.Entry command, List<Bytes> request) {
        Optional<Denial> named = Optional.empty();
        for (Selector selector : selectors) {
            Optional<Denial> denial = selector.allowsAll() ? Optional.empty() : selector.denial(command, request);
            if (denial.isEmpty()) {
                return denial;
            }
            named = named.filter(
                            earlier -> earlier.reason().compareTo(denial.get().reason()) >= 0)
                    .or(() -> denial);
        }
        return named;
    }

    boolean allowsChannel(Bytes channel, boolean isPattern) {
        return selectors.stream().anyMatch(selector -> selector.allowsChannel(channel, isPattern));
    }

    /** {@return a new list of rules that make this user} */
    public List<String> rules() {
        List<String> rules = new ArrayList<>(flags());
        passwordHashes.forEach(hash -> rules.add("#" + hash));
        rules.addAll(selectors.get(0).rules());
        selectors.stream().skip(1).forEach(selector -> rules.add("(" + String.join(" ", selector.rules()) + ")"));
        return rules;
    }

    private List<String> flags() {
        String state = isOn ? "on" : "off";
        return takesAnyPassword ? List.of(state, "nopass", payloadFlag) : List.of(state, payloadFlag);
    }

    /** {@return the reply to {@code ACL GETUSER}} */
    Reply describe() {
        List<Reply> fields = new ArrayList<>(List.of(
                Reply.of("flags"),
                Reply.set(flags().stream().map(Reply::of).toList()),
                Reply.of("passwords"),
                Reply.texts(passwordHashes)));
        fields.addAll(selectors.get(0).fields());
        fields.add(Reply.of("selectors"));
        fields.add(Reply.of(selectors.stream()
                .skip(1)
                .map(selector -> Reply.map(selector.fields()))
                .toList()));
        return Reply.map(fields);
    }
}
