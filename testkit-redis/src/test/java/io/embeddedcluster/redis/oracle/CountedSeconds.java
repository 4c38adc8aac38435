package io.embeddedcluster.redis.oracle;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A reply that counts seconds depends on the instant of its request, so the replies of two correct servers can differ. */
final class CountedSeconds {

    private static final Pattern TIME_TO_LIVE = Pattern.compile("(?i)H?TTL .*");
    private static final Pattern IDLE_TIME = Pattern.compile("(?i)OBJECT IDLETIME .*");
    private static final Pattern SECONDS = Pattern.compile(":\\d{1,18}");

    /** Each time to live in our cases is at least this far from the point at which a server rounds it to the second below. */
    private static final Duration MARGIN = Duration.ofMillis(100);

    private CountedSeconds() {}

    /**
     * {@return whether the time alone can explain each difference between two replies}
     *
     * @param elapsed the time since the first command of the case
     */
    static boolean explain(String command, String ours, String real, Duration elapsed) {
        long slackSeconds = slackSeconds(command, elapsed);
        List<String> ourLines = ours.lines().toList();
        List<String> realLines = real.lines().toList();
        return slackSeconds > 0
                && ourLines.size() == realLines.size()
                && IntStream.range(0, ourLines.size())
                        .allMatch(line -> areNear(ourLines.get(line), realLines.get(line), slackSeconds));
    }

    private static long slackSeconds(String command, Duration elapsed) {
        long begunSeconds = elapsed.plusSeconds(1).minus(MARGIN).toSeconds();
        if (IDLE_TIME.matcher(command).matches()) {
            // A real server notes the use of a key in whole seconds of its clock, which can tick between any two
            // commands.
            return begunSeconds + 1;
        }
        return TIME_TO_LIVE.matcher(command).matches() ? begunSeconds : 0;
    }

    private static boolean areNear(String ours, String real, long slackSeconds) {
        if (!SECONDS.matcher(ours).matches() || !SECONDS.matcher(real).matches()) {
            return ours.equals(real);
        }
        return Math.abs(Long.parseLong(ours.substring(1)) - Long.parseLong(real.substring(1))) <= slackSeconds;
    }
}
