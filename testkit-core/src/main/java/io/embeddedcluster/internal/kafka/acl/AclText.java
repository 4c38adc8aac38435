package io.embeddedcluster.internal.kafka.acl;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The short form in which tests write the ACLs of a user, such as {@code read topic orders}. */
public final class AclText {

    private static final String FORM = "[deny] <operations> topic|group|transactional-id <name> [from <address>]"
            + " or [deny] <operations> cluster [from <address>], as in \"read,write topic orders\"";
    private static final Pattern TEXT = Pattern.compile(
            "(?<deny>deny +)?(?<operations>[\\w-]+(, *[\\w-]+)*) +"
                    + "(cluster|(?<kind>topic|group|transactional[-_]id) +(?<name>\\S+))( +from +(?<host>\\S+))?",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern TOPIC = Pattern.compile("[\\w.-]{1,249}|\\*");
    private static final Pattern LIST_OR_QUOTES = Pattern.compile("[,\"']");

    private AclText() {}

    /**
     * Returns the ACLs that a text gives to a user: one for each operation.
     *
     * @throws IllegalArgumentException if the text has another form, or names an operation that the resource does not have
     */
    public static List<Acl> parse(String user, String text) {
        Matcher parts = TEXT.matcher(text.strip());
        if (!parts.matches()) {
            throw refusal(user, text, FORM);
        }
        ResourcePattern pattern = pattern(parts.group("kind"), parts.group("name"));
        if (pattern.name().length() > 1 && pattern.name().contains(ResourcePattern.WILDCARD)) {
            throw refusal(user, text, "an asterisk only at the end of the name");
        }
        if (pattern.kind() == ResourceKind.TOPIC
                ? !TOPIC.matcher(pattern.name()).matches()
                : LIST_OR_QUOTES.matcher(pattern.name()).find()) {
            throw refusal(
                    user,
                    text,
                    "the name of one " + word(pattern.kind()) + ", without quotes; write one ACL for each name");
        }
        String host = Objects.requireNonNullElse(parts.group("host"), AclHost.ANY);
        if (!AclHost.canMatch(host)) {
            throw refusal(
                    user, text, "an IP address after \"from\", such as 127.0.0.1, or a range, such as 10.0.0.0/8");
        }
        List<Operation> known = new ArrayList<>(pattern.kind().operations());
        known.add(Operation.ALL);
        List<String> words = known.stream().map(AclText::word).toList();
        List<Acl> acls = new ArrayList<>();
        for (String operation : parts.group("operations").split(", *", -1)) {
            int index = words.indexOf(operation.toLowerCase(Locale.ROOT).replace('_', '-'));
            if (index < 0) {
                throw refusal(user, text, "operations of a " + word(pattern.kind()) + ": " + String.join(", ", words));
            }
            acls.add(new Acl(pattern, Acl.principalOf(user), host, known.get(index), parts.group("deny") == null));
        }
        return acls;
    }

    /**
     * Returns the ACLs that texts give to users.
     *
     * @param texts the key is the name of the user
     * @param principalName returns the name under which the brokers know a user
     * @throws IllegalArgumentException if a text is not an ACL
     */
    public static List<Acl> parseAll(Map<String, List<String>> texts, UnaryOperator<String> principalName) {
        List<Acl> acls = new ArrayList<>();
        texts.forEach((user, its) -> its.forEach(text -> acls.addAll(parse(principalName.apply(user), text))));
        return acls;
    }

    private static ResourcePattern pattern(@Nullable String kind, String name) {
        if (kind == null) {
            return new ResourcePattern(ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME, false);
        }
        boolean isPrefix = name.length() > 1 && name.endsWith(ResourcePattern.WILDCARD);
        return new ResourcePattern(
                ResourceKind.valueOf(kind.toUpperCase(Locale.ROOT).replace('-', '_')),
                isPrefix ? name.substring(0, name.length() - 1) : name,
                isPrefix);
    }

    private static IllegalArgumentException refusal(String user, String text, String expected) {
        return new IllegalArgumentException("ACL \"" + text + "\" of user " + user + " (expected: " + expected + ")");
    }

    /** Returns the text of an ACL, without its user. */
    public static String of(Acl acl) {
        ResourcePattern pattern = acl.pattern();
        return (acl.isAllowed() ? "" : "deny ") + word(acl.operation()) + " "
                + resource(pattern.kind(), pattern.name() + (pattern.isPrefix() ? ResourcePattern.WILDCARD : ""))
                + (acl.host().equals(AclHost.ANY) ? "" : " from " + acl.host());
    }

    static String resource(ResourceKind kind, String name) {
        return kind == ResourceKind.CLUSTER ? word(kind) : word(kind) + " " + name;
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
