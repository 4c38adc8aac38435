package io.embeddedcluster.rocketmq.internal.filter;

import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A part of an SQL filter. Its value is a string, a number, a boolean, or null for unknown. Each method throws
 * {@link IllegalArgumentException} if its operands do not fit, and so does the evaluation.
 */
record Term(Kind kind, Evaluation evaluation) {
    enum Kind {
        LITERAL,
        PROPERTY,
        NEGATIVE,
        CONDITION
    }

    interface Evaluation {
        @Nullable
        Object of(Map<String, String> properties);
    }

    static Term literal(@Nullable Object value) {
        return new Term(Kind.LITERAL, properties -> value);
    }

    static void require(boolean holds) {
        if (!holds) {
            throw new IllegalArgumentException("the filter is not valid");
        }
    }

    @Nullable
    Object value(Map<String, String> properties) {
        return evaluation.of(properties);
    }

    /** A property is a string, so by itself it is never true. */
    Term asCondition() {
        if (kind == Kind.PROPERTY) {
            return tested(value -> false);
        }
        require(kind == Kind.CONDITION
                || (kind == Kind.LITERAL && (isNullLiteral() || value(Map.of()) instanceof Boolean)));
        return this;
    }

    private boolean isNullLiteral() {
        return kind == Kind.LITERAL && value(Map.of()) == null;
    }

    Term not() {
        return asCondition().tested(Boolean.FALSE::equals);
    }

    /** {@return a condition that is unknown if this term is} */
    Term tested(Predicate<Object> test) {
        return new Term(Kind.CONDITION, properties -> {
            Object value = value(properties);
            return value == null ? null : test.test(value);
        });
    }

    /** {@return a condition that is false unless this term is a string} */
    Term testedAsText(Predicate<String> test) {
        return new Term(Kind.CONDITION, properties -> value(properties) instanceof String text && test.test(text));
    }

    Term isNull() {
        return new Term(Kind.CONDITION, properties -> value(properties) == null);
    }

    Term negative() {
        return new Term(Kind.NEGATIVE, properties -> {
            Object value = value(properties);
            if (value instanceof Integer number) {
                return -number;
            }
            if (value instanceof Long number) {
                return -number;
            }
            return value instanceof Double number ? -number : null;
        });
    }

    Term and(Term other) {
        return asCondition().joined(other.asCondition(), false);
    }

    Term or(Term other) {
        return asCondition().joined(other.asCondition(), true);
    }

    private Term joined(Term other, Boolean decisive) {
        return new Term(Kind.CONDITION, properties -> {
            Object first = value(properties);
            if (decisive.equals(first)) {
                return first;
            }
            Object second = other.value(properties);
            return first != null || decisive.equals(second) ? second : null;
        });
    }

    /** As in RocketMQ, two missing properties are equal, and only a missing left side is unknown. */
    Term equalTo(Term other) {
        require(!isNullLiteral() && !other.isNullLiteral());
        require(kind != Kind.LITERAL
                || other.kind != Kind.LITERAL
                || !(value(Map.of()) instanceof Boolean)
                || other.value(Map.of()) instanceof Boolean);
        return new Term(Kind.CONDITION, properties -> {
            Object left = value(properties);
            Object right = other.value(properties);
            if (right == null) {
                return left == null;
            }
            return left == null ? null : left.equals(right) || compare(left, right) == 0;
        });
    }

    Term ordered(Term other, IntPredicate sign) {
        require(canBeNumber() && other.canBeNumber());
        return new Term(Kind.CONDITION, properties -> {
            Object left = value(properties);
            Object right = other.value(properties);
            if (left == null || right == null) {
                return null;
            }
            return sign.test(compare(
                    left instanceof String text && right instanceof String ? Double.valueOf(text) : left, right));
        });
    }

    private boolean canBeNumber() {
        return kind == Kind.LITERAL ? value(Map.of()) instanceof Number : kind != Kind.CONDITION;
    }

    Term between(Term low, Term high) {
        require(low.kind != Kind.LITERAL
                || high.kind != Kind.LITERAL
                || Objects.equals(low.ordered(high, sign -> sign <= 0).value(Map.of()), true));
        return ordered(low, sign -> sign >= 0).and(ordered(high, sign -> sign <= 0));
    }

    /** A string takes the type of the other side. So {@code price > 10} fails for the price 10.5, as in RocketMQ. */
    private static int compare(Object left, Object right) {
        require(!(left instanceof Boolean && right instanceof String));
        Object first = left instanceof String text ? converted(text, right) : left;
        Object second = right instanceof String text ? converted(text, left) : right;
        if (first instanceof Number one && second instanceof Number other) {
            return one instanceof Double || other instanceof Double
                    ? Double.compare(one.doubleValue(), other.doubleValue())
                    : Long.compare(one.longValue(), other.longValue());
        }
        return first.equals(second) ? 0 : -1;
    }

    private static Object converted(String text, Object model) {
        if (model instanceof Integer) {
            return Integer.valueOf(text);
        }
        if (model instanceof Long) {
            return Long.valueOf(text);
        }
        if (model instanceof Double) {
            return Double.valueOf(text);
        }
        return model instanceof Boolean ? Boolean.valueOf(text) : text;
    }
}
