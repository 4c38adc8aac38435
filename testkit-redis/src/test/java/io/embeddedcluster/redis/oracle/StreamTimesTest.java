package io.embeddedcluster.redis.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import java.net.InetSocketAddress;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Our server gives the same replies as a real one if they depend on the time or on the protocol. The comparison rounds times to 100 seconds. */
@Tag("redis-server")
class StreamTimesTest {

    private static final long ROUNDING_MILLIS = 100_000;

    /** A time since 1970 or an idle time, after a text and before another number or at the end of a field. */
    private static final Pattern IDLE_OF_ENTRY = Pattern.compile("(?<=\r\n):(\\d+)(?=\r\n:\\d+\r\n)");

    private static final Pattern NAMED_TIME = Pattern.compile("(?<=(\r\nidle|\r\ninactive|-time)\r\n):(\\d+)");

    private RealRedis real;
    private RedisCluster ours;
    private RawClient atReal;
    private RawClient atOurs;

    @BeforeEach
    void start() throws Exception {
        real = new RealRedis();
        ours = RedisCluster.builder().singleServer().start();
        String[] address = ours.nodes().get(0).address().split(":", 2);
        atReal = new RawClient(real.address());
        atOurs = new RawClient(new InetSocketAddress(address[0], Integer.parseInt(address[1])));
    }

    @AfterEach
    void close() throws Exception {
        atReal.close();
        atOurs.close();
        ours.close();
        real.close();
    }

    @Test
    void newIdsFollowTheClock() throws Exception {
        long before = System.currentTimeMillis();
        String id = atOurs.ask(SameRepliesTest.parse("XADD s * a b"));
        assertThat(Long.parseLong(id.replaceAll("(?s).*\n(\\d+)-0\r\n", "$1")))
                .isBetween(before, System.currentTimeMillis());
        compare("XADD t 99999999999999-5 a b", "XADD t * a b", "XADD t * a b");
    }

    @Test
    void idleTimesAndDeliveries() throws Exception {
        compare(
                "XADD s 1 a b",
                "XADD s 2 a b",
                "XADD s 3 a b",
                "XADD s 4 a b",
                "XGROUP CREATE s g 0",
                "XREADGROUP GROUP g a COUNT 3 STREAMS s >",
                "XPENDING s g - + 10",
                "XCLAIM s g b 0 1 2 IDLE 250000",
                "XCLAIM s g b 0 4 FORCE",
                "XPENDING s g - + 10",
                "XPENDING s g - + 2 b",
                "XPENDING s g IDLE 200000 (1 + 10",
                "XREADGROUP GROUP g b COUNT 1 STREAMS s 0",
                "XPENDING s g - + 10",
                "XCLAIM s g a 100000 1 2 3 4 JUSTID",
                "XPENDING s g - + 10",
                "XCLAIM s g a 0 1 TIME 5000 RETRYCOUNT 9",
                "XCLAIM s g a 0 2 TIME 99999999999999 RETRYCOUNT 0",
                "XCLAIM s g a 0 3 IDLE -5",
                "XAUTOCLAIM s g b 100000 0",
                "XPENDING s g - + 10",
                "XAUTOCLAIM s g a 0 0 COUNT 2 JUSTID",
                "XPENDING s g - + 10",
                "XDEL s 1",
                "XREADGROUP GROUP g a STREAMS s 0",
                "XPENDING s g - + 10",
                "XINFO CONSUMERS s g",
                "XINFO STREAM s FULL",
                "XINFO STREAM s FULL COUNT 1");
    }

    @Test
    void thirdVersionOfTheProtocol() throws Exception {
        atReal.ask(SameRepliesTest.parse("HELLO 3"));
        atOurs.ask(SameRepliesTest.parse("HELLO 3"));
        compare(
                "XADD s 1 a b c d",
                "XADD t 1 a b",
                "XGROUP CREATE s g 0",
                "XPENDING s g",
                "XREAD STREAMS s t 0 0",
                "XREAD STREAMS s $",
                "XREADGROUP GROUP g a STREAMS s >",
                "XREADGROUP GROUP g a STREAMS s >",
                "XREADGROUP GROUP g a STREAMS s 0",
                "XPENDING s g",
                "XPENDING s g - + 10",
                "XDEL s 1",
                "XREADGROUP GROUP g a STREAMS s 0",
                "XADD s NOMKSTREAM 2 a b",
                "XADD none NOMKSTREAM 2 a b",
                "XRANGE s - + COUNT 0",
                "XINFO STREAM s",
                "XINFO GROUPS s");
    }

    private void compare(String... commands) throws Exception {
        for (String command : commands) {
            assertThat(rounded(atOurs.ask(SameRepliesTest.parse(command))))
                    .as(command)
                    .isEqualTo(rounded(atReal.ask(SameRepliesTest.parse(command))));
        }
    }

    private static String rounded(String reply) {
        return NAMED_TIME
                .matcher(IDLE_OF_ENTRY.matcher(reply).replaceAll(StreamTimesTest::round))
                .replaceAll(StreamTimesTest::round);
    }

    private static String round(MatchResult time) {
        long millis = Long.parseLong(time.group(time.groupCount()));
        long now = System.currentTimeMillis();
        return ":" + (millis > now / 2 ? now - millis : millis) / ROUNDING_MILLIS;
    }
}
