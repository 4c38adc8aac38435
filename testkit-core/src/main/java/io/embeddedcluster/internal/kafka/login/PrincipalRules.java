package io.embeddedcluster.internal.kafka.login;

import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the name in a client's certificate into the name of its principal, as {@code ssl.principal.mapping.rules} says. The first rule
 * whose pattern matches the whole name counts. Threading: any thread.
 *
 * @spec https://kafka.apache.org/documentation/#security_authz_ssl Kafka documentation: customizing the SSL user name
 */
public final class PrincipalRules {

    /** The text up to the next slash without a backslash before it. */
    private static final String PART = "(?:[^/\\\\]|\\\\.)*+";

    private static final Pattern RULE = Pattern.compile(
            "(?:DEFAULT|RULE:(?<pattern>" + PART + ")/(?<replacement>" + PART + ")/(?<letters>[LU]?))\\s*(?:,\\s*|$)");

    private static final Rule UNCHANGED = new Rule(Pattern.compile(".*", Pattern.DOTALL), "$0", "");

    private final List<Rule> rules = new ArrayList<>();

    // Reference kafka#refused-security-configs: `ssl.principal.mapping.rules` that are empty, are malformed, or refer
    // to a missing group of their pattern
    /**
     * Reads the rules of a broker.
     *
     * @throws IllegalArgumentException if there is no rule, or if a rule is invalid
     */
    public PrincipalRules(BrokerConfig config) {
        String text = config.stringValue(BrokerConfig.PRINCIPAL_RULES).strip();
        Matcher next = RULE.matcher(text);
        do {
            if (!next.lookingAt()) {
                throw new IllegalArgumentException(
                        BrokerConfig.PRINCIPAL_RULES + ": " + text
                                + " (expected: DEFAULT or RULE:pattern/replacement/ with an optional L or U, joined by commas)");
            }
            rules.add(next.group("pattern") == null ? UNCHANGED : rule(next));
            next.region(next.end(), text.length());
        } while (next.regionStart() < text.length());
    }

    private static Rule rule(Matcher parts) {
        try {
            Pattern pattern = Pattern.compile(parts.group("pattern"));
            // With an empty alternative, the pattern matches. Only a match makes Java check the replacement.
            Pattern.compile("|" + pattern).matcher("").replaceFirst(parts.group("replacement"));
            return new Rule(pattern, parts.group("replacement"), parts.group("letters"));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException(
                    BrokerConfig.PRINCIPAL_RULES + ": " + parts.group()
                            + " (expected: a regular expression, and a replacement that uses only its groups)",
                    e);
        }
    }

    /**
     * Returns the name of the principal, without {@code User:}; empty if no rule matches.
     *
     * @param certificateName a distinguished name in the form of RFC 2253, as in {@code CN=shop,O=Example}
     */
    public Optional<String> apply(String certificateName) {
        return rules.stream()
                .filter(rule -> rule.pattern().matcher(certificateName).matches())
                .findFirst()
                .map(rule -> rule.apply(certificateName));
    }

    private record Rule(Pattern pattern, String replacement, String letters) {

        String apply(String certificateName) {
            // As Kafka does, a rule replaces each match within the name, and not the one match of the whole name.
            String name = pattern.matcher(certificateName).replaceAll(replacement);
            return switch (letters) {
                case "L" -> name.toLowerCase(Locale.ROOT);
                case "U" -> name.toUpperCase(Locale.ROOT);
                default -> name;
            };
        }
    }
}
