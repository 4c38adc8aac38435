package io.embeddedcluster.rocketmq.internal.filter;

import io.embeddedcluster.internal.config.Limit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads an SQL filter, such as {@code price > 10 AND TAGS IN ('paid')}. As in RocketMQ, {@code NOT} binds more tightly than a comparison, and the
 * text after a complete condition does not count. So {@code name LIKE 'a%'} is valid, and matches nothing.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/Design_Filter.md Message Filter: SQL92 filtering
 */
public final class SqlParser {

    /**
     * The number of terms in an SQL92 filter, and so also its nesting depth. A broker treats a larger filter like a filter with a
     * syntax error.
     */
    @Limit("RocketMQ")
    private static final int MOST_TERMS = 500;

    private static final String NAME = "[a-zA-Z_$][\\w$]*";
    private static final String WHOLE = "0|[1-9]\\d*[lL]?";
    private static final String FRACTION = "(?:\\d+\\.\\d*|\\.\\d+)(?:[eE][+-]?\\d+)?|\\d+[eE][+-]?\\d+";
    private static final Pattern TOKEN = Pattern.compile("(?s)(?:\\s|--[^\\r\\n]*[\\r\\n]|/\\*.*?\\*/)*+("
            + String.join("|", NAME, FRACTION, WHOLE, "(?:'[^']*')++", "<>|[<>]=?|[-+=(),]|\\z") + ")");
    private static final Set<String> OPERATORS =
            Set.of("<", "<=", ">", ">=", "NOT", "BETWEEN", "IN", "CONTAINS", "STARTSWITH", "ENDSWITH");

    private final Matcher tokens;
    private String token = "";
    private int termCount;

    private SqlParser(String expression) {
        this.tokens = TOKEN.matcher(expression);
    }

    /** {@return a test of the properties of a message; empty if the expression is not valid} */
    public static Optional<Predicate<Map<String, String>>> parse(String expression) {
        try {
            SqlParser parser = new SqlParser(expression);
            parser.next();
            Term condition = parser.or().asCondition();
            return Optional.of(properties -> matches(condition, properties));
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    private static boolean matches(Term condition, Map<String, String> properties) {
        try {
            return Objects.equals(condition.value(properties), true);
        } catch (IllegalArgumentException wrongType) {
            return false;
        }
    }

    private Term or() {
        Term term = and();
        while (takes("OR")) {
            term = term.or(and());
        }
        return term;
    }

    private Term and() {
        Term term = equality();
        while (takes("AND")) {
            term = term.and(equality());
        }
        return term;
    }

    private Term equality() {
        Term term = comparison();
        while (Set.of("=", "<>", "IS").contains(word())) {
            countTerm();
            term = switch (next()) {
                case "=" -> term.equalTo(comparison());
                case "<>" -> term.equalTo(comparison()).not();
                default -> before("NULL", takes("NOT") ? term.isNull().not() : term.isNull());
            };
        }
        return term;
    }

    private Term comparison() {
        Term term = operand();
        while (OPERATORS.contains(word())) {
            countTerm();
            boolean isNegated = takes("NOT");
            Term.require(!isNegated || token.matches(NAME));
            term = switch (next().toUpperCase(Locale.ROOT)) {
                case "<" -> term.ordered(operand(), sign -> sign < 0);
                case "<=" -> term.ordered(operand(), sign -> sign <= 0);
                case ">" -> term.ordered(operand(), sign -> sign > 0);
                case ">=" -> term.ordered(operand(), sign -> sign >= 0);
                case "BETWEEN" -> range(term, isNegated);
                case "IN" -> list(term, isNegated);
                case "CONTAINS" -> search(term, isNegated, String::contains);
                case "STARTSWITH" -> search(term, isNegated, String::startsWith);
                case "ENDSWITH" -> search(term, isNegated, String::endsWith);
                default -> throw new IllegalArgumentException("no operator follows NOT");
            };
        }
        return term;
    }

    private Term range(Term term, boolean isNegated) {
        Term low = before("AND", operand());
        Term high = operand();
        return isNegated
                ? term.ordered(low, sign -> sign < 0).or(term.ordered(high, sign -> sign > 0))
                : term.between(low, high);
    }

    private Term list(Term term, boolean isNegated) {
        Term.require(term.kind() == Term.Kind.PROPERTY && takes("("));
        List<Object> values = new ArrayList<>();
        do {
            values.add(string());
        } while (takes(","));
        return before(")", term.tested(value -> values.contains(value) != isNegated));
    }

    private Term search(Term term, boolean isNegated, BiPredicate<String, String> has) {
        String part = string();
        return part.isEmpty()
                ? new Term(Term.Kind.CONDITION, properties -> false)
                : term.testedAsText(text -> has.test(text, part) != isNegated);
    }

    private Term operand() {
        countTerm();
        if (token.startsWith("'")) {
            return Term.literal(string());
        }
        String word = word();
        String text = next();
        return switch (word) {
            case "+" -> operand();
            case "-" -> operand().negative();
            case "NOT" -> operand().not();
            case "(" -> before(")", or());
            case "TRUE", "FALSE" -> Term.literal(Boolean.valueOf(text));
            case "NULL" -> Term.literal(null);
            default -> {
                Term.require(
                        !OPERATORS.contains(word) && !Set.of("AND", "OR", "IS").contains(word));
                yield text.matches(NAME)
                        ? new Term(Term.Kind.PROPERTY, properties -> properties.get(text))
                        : number(word);
            }
        };
    }

    private static Term number(String text) {
        if (text.matches(WHOLE)) {
            long value = Long.parseLong(text.replace("L", ""));
            return value == (int) value ? Term.literal((int) value) : Term.literal(value);
        }
        double value = Double.parseDouble(text);
        // observed: 5.5.0 refuses 0.0.
        Term.require(value > 0 && Double.isFinite(value));
        return Term.literal(value);
    }

    private String string() {
        Term.require(token.startsWith("'"));
        String quoted = next();
        return quoted.substring(1, quoted.length() - 1).replace("''", "'");
    }

    /** The limit keeps the recursion within the stack. */
    private void countTerm() {
        termCount++;
        Term.require(termCount <= MOST_TERMS);
    }

    private Term before(String word, Term term) {
        Term.require(takes(word));
        return term;
    }

    private boolean takes(String word) {
        boolean isNext = word().equals(word);
        if (isNext) {
            next();
        }
        return isNext;
    }

    private String word() {
        return token.toUpperCase(Locale.ROOT);
    }

    /** {@return the present token} The parser moves on. */
    private String next() {
        String taken = token;
        Term.require(tokens.lookingAt());
        token = tokens.group(1);
        tokens.region(tokens.end(), tokens.regionEnd());
        return taken;
    }
}
