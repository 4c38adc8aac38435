package io.embeddedcluster.internal.toxiproxy;

import io.embeddedcluster.fault.Toxic;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The types of toxics that Toxiproxy has, and their attributes. Attributes are whole numbers, and 0 by default.
 *
 * @spec https://github.com/Shopify/toxiproxy#toxics Toxiproxy: toxics
 */
enum ToxicType {
    // Reference toxiproxy#toxics: a `latency` toxic whose `jitter` exceeds its latency | some data has no delay | the
    // delays are spread evenly, from 0 upward
    /** Times in milliseconds. If the jitter is greater than the latency, the minimum delay is zero. */
    LATENCY("latency jitter") {
        @Override
        Optional<Toxic> toxic(ToLongFunction<String> values) {
            long least = Math.max(0, values.applyAsLong("latency") - values.applyAsLong("jitter"));
            long most = values.applyAsLong("latency") + values.applyAsLong("jitter");
            return most == 0
                    ? Optional.empty()
                    : Optional.of(new Toxic.Latency(
                            Duration.ofMillis(least + most).dividedBy(2),
                            Duration.ofMillis(most - least).dividedBy(2)));
        }
    },

    /** A rate in kilobytes (1,000 bytes) per second. */
    BANDWIDTH("rate") {
        @Override
        Optional<Toxic> toxic(ToLongFunction<String> values) {
            return Optional.of(new Toxic.Bandwidth(Math.multiplyExact(values.applyAsLong("rate"), 1_000L)));
        }
    },

    /** A delay in milliseconds. */
    SLOW_CLOSE("delay") {
        @Override
        Optional<Toxic> toxic(ToLongFunction<String> values) {
            return Optional.of(new Toxic.SlowClose(Duration.ofMillis(values.applyAsLong("delay"))));
        }
    },

    // Reference toxiproxy#toxics: a `timeout` with a `toxicity` below 1 is removed | all connections close | only the
    // connections that the toxic has hit close
    /** Stops all data, and closes the connection after this number of milliseconds. With 0, the connection stays open. */
    TIMEOUT("timeout") {
        @Override
        Optional<Toxic> toxic(ToLongFunction<String> values) {
            return Optional.of(new Toxic.BlackHole(Duration.ofMillis(values.applyAsLong("timeout"))));
        }
    },

    // Reference toxiproxy#toxics: `reset_peer` on open connections | closes them | resets them
    // Reference toxiproxy#toxics: a `reset_peer` toxic is changed or removed before its timeout | the API request waits
    // until the reset has happened | the connections are reset at once
    /** A timeout in milliseconds. */
    RESET_PEER("timeout") {
        @Override
        Optional<Toxic> toxic(ToLongFunction<String> values) {
            return Optional.of(new Toxic.ResetPeer(Duration.ofMillis(values.applyAsLong("timeout"))));
        }
    },

    /** Sizes in bytes, and a delay in microseconds. */
    SLICER("average_size size_variation delay") {
        @Override
        Optional<Toxic> toxic(ToLongFunction<String> values) {
            return Optional.of(new Toxic.Slicer(
                    Math.toIntExact(values.applyAsLong("average_size")),
                    Math.toIntExact(values.applyAsLong("size_variation")),
                    Duration.ofNanos(Math.multiplyExact(values.applyAsLong("delay"), 1_000L))));
        }
    },

    /** A number of bytes. */
    LIMIT_DATA("bytes") {
        @Override
        Optional<Toxic> toxic(ToLongFunction<String> values) {
            return Optional.of(new Toxic.LimitData(values.applyAsLong("bytes")));
        }
    },

    /** Does nothing. */
    NOOP("") {
        @Override
        Optional<Toxic> toxic(ToLongFunction<String> values) {
            return Optional.empty();
        }
    };

    private final String attributes;

    ToxicType(String attributes) {
        this.attributes = attributes;
    }

    static Optional<ToxicType> find(String word) {
        return List.of(values()).stream()
                .filter(type -> type.word().equals(word))
                .findFirst();
    }

    /** {@return the name in requests, such as {@code slow_close}} */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** {@return the names of its attributes} */
    List<String> attributes() {
        return attributes.isEmpty() ? List.of() : List.of(attributes.split(" "));
    }

    /**
     * Converts the attributes to a toxic. Returns nothing if the toxic would have no effect.
     *
     * @param values the values of all attributes, none of which is negative
     * @throws IllegalArgumentException if the combination of values is not allowed
     * @throws ArithmeticException if a value is too large
     */
    abstract Optional<Toxic> toxic(ToLongFunction<String> values);
}
