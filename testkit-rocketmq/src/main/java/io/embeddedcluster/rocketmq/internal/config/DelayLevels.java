package io.embeddedcluster.rocketmq.internal.config;

import io.embeddedcluster.internal.config.ConfigRule;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads {@code messageDelayLevel}, such as {@code 1s 5s 1m}. Beside RocketMQ's units, it knows {@code ms}.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/Feature.md Features: Scheduled Message
 */
final class DelayLevels implements ConfigRule {

    // Reference rocketmq#shorter-timers: Unlike the other timers, `messageDelayLevel` takes values with units, such as
    // `1s 2m`. The testkit also accepts the unit `ms`.
    private static final Pattern LEVEL = Pattern.compile("(\\d{1,5})(ms|s|m|h|d)");

    static List<Duration> parse(String text) {
        return LEVEL.matcher(text)
                .results()
                .map(level -> unit(level.group(2)).multipliedBy(Long.parseLong(level.group(1))))
                .toList();
    }

    private static Duration unit(String letters) {
        return switch (letters) {
            case "ms" -> Duration.ofMillis(1);
            case "s" -> Duration.ofSeconds(1);
            case "m" -> Duration.ofMinutes(1);
            case "h" -> Duration.ofHours(1);
            default -> Duration.ofDays(1);
        };
    }

    @Override
    public Optional<String> complaint(Object value) {
        return Arrays.stream(value.toString().split(" ", -1))
                .filter(LEVEL.asMatchPredicate().negate())
                .findFirst()
                .map(level -> "'" + level + "' is not a delay");
    }

    @Override
    public String allowed() {
        return "delays with one space between them, such as 100ms 1s 5m 2h 1d";
    }
}
