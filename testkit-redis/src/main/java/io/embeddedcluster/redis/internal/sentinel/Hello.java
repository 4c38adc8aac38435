package io.embeddedcluster.redis.internal.sentinel;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The configuration that a sentinel announces to the other sentinels, directly and through each server. */
record Hello(int port, long currentEpoch, String masterName, int masterPort, long configEpoch) {

    static final String CHANNEL = "__sentinel__:hello";

    private static final Pattern FORM =
            Pattern.compile("[^,]+,(\\d{1,5}),\\w+,(\\d{1,18}),([^,]+),[^,]+,(\\d{1,5}),(\\d{1,18})");

    /** {@return empty for any other message on the channel} */
    static Optional<Hello> parse(String text) {
        return Optional.of(FORM.matcher(text))
                .filter(Matcher::matches)
                .map(parts -> new Hello(
                        Integer.parseInt(parts.group(1)),
                        Long.parseLong(parts.group(2)),
                        parts.group(3),
                        Integer.parseInt(parts.group(4)),
                        Long.parseLong(parts.group(5))));
    }

    String text(String host) {
        return host + "," + port + "," + SentinelSeat.id(port) + "," + currentEpoch + "," + masterName + "," + host
                + "," + masterPort + "," + configEpoch;
    }
}
