package io.embeddedcluster.rocketmq.internal.config;

import io.embeddedcluster.internal.config.ConfigRule;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads {@code deleteWhen}, such as {@code 04;16}. */
final class Hours implements ConfigRule {
    static List<Integer> parse(String text) {
        return Arrays.stream(text.split(";")).map(Integer::valueOf).toList();
    }

    @Override
    public Optional<String> complaint(Object value) {
        return Arrays.stream(value.toString().split(";", -1))
                .filter(hour -> !hour.matches("[01]?\\d|2[0-3]"))
                .findFirst()
                .map(hour -> "'" + hour + "' is not an hour");
    }

    @Override
    public String allowed() {
        return "hours of the day with a semicolon between them, such as 04;16";
    }
}
