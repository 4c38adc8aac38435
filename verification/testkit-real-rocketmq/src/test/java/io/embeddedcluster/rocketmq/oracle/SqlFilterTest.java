package io.embeddedcluster.rocketmq.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.rocketmq.internal.filter.SqlParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.rocketmq.broker.filter.MessageEvaluationContext;
import org.apache.rocketmq.filter.expression.Expression;
import org.apache.rocketmq.filter.expression.MQFilterException;
import org.apache.rocketmq.filter.parser.SelectorParser;
import org.junit.jupiter.api.Test;

/** Compares our SQL filters with the parser of the real broker. */
class SqlFilterTest {
    private static final List<String> OPERANDS = List.of(
            "a b 10 -10 10.5 0.0 1e1 010 10L 3000000000 '10' 'it''s' '' TRUE NULL -a (a>1) (b) in a.b".split(" "));
    private static final String FORMS = """
            X;X = Y;X <> Y;X != Y;X == Y;X > Y;X <= Y;X + Y > 1;X and Y;X OR Y;X IS NULL;X is not Y;NOT X = Y;X LIKE Y
            X BETWEEN Y AND 10;X NOT BETWEEN 10 AND Y;X IN (Y, 'true');X NOT IN (Y);X CONTAINS Y;X NOT STARTSWITH Y
            X ENDSWITH Y;X NOT > Y;X >= 10 OR /* or */ Y < 11 AND b IS NULL;(X = Y;X = Y)""";
    private static final List<Map<String, String>> MESSAGES = List.of(
            Map.of(),
            Map.of("a", "10"),
            Map.of("a", "10.5", "b", "10"),
            Map.of("a", "it's", "b", "true"),
            Map.of("a", "-10", "b", "3000000000"));

    @Test
    void filtersSelectTheSameMessages() {
        List<String> differences = new ArrayList<>();
        for (String form : FORMS.split("[;\n]", -1)) {
            OPERANDS.stream()
                    .flatMap(left -> OPERANDS.stream()
                            .map(right -> form.replace("X", left).replace("Y", right)))
                    .distinct()
                    .flatMap(filter -> Stream.of(filter, "NOT (" + filter + ")"))
                    .filter(filter -> !ours(filter).equals(real(filter)))
                    .forEach(differences::add);
        }

        assertThat(differences).isEmpty();
    }

    @Test
    void hugeFilterIsRefused() {
        assertThat(SqlParser.parse("(".repeat(100_000))).isEmpty();
    }

    private static Optional<List<Boolean>> ours(String filter) {
        return SqlParser.parse(filter)
                .map(test -> MESSAGES.stream().map(test::test).toList());
    }

    private static Optional<List<Boolean>> real(String filter) {
        try {
            Expression test = SelectorParser.parse(filter);
            return Optional.of(
                    MESSAGES.stream().map(message -> matches(test, message)).toList());
        } catch (MQFilterException invalid) {
            return Optional.empty();
        }
    }

    private static boolean matches(Expression test, Map<String, String> message) {
        try {
            return Objects.equals(test.evaluate(new MessageEvaluationContext(message)), true);
        } catch (Exception wrongType) {
            return false;
        }
    }
}
