package io.embeddedcluster.internal.zookeeper.client;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The answer of a ZooKeeper server to the four-letter word {@code srvr}.
 *
 * @param mode {@code leader}, {@code follower}, {@code observer} or {@code standalone}
 * @param zxid the last transaction that it has applied
 * @spec https://zookeeper.apache.org/doc/r3.9.3/zookeeperAdmin.html#sc_4lw ZooKeeper administrator's guide: The Four Letter
 *     Words
 */
public record ServerStatus(String mode, long zxid) {

    private static final Pattern ANSWER = Pattern.compile("Zxid: 0x([0-9a-f]+)\\nMode: (\\w+)");

    /** In bytes, many times the usual length. The rest of a longer answer is ignored. */
    private static final int LONGEST_ANSWER = 8192;

    /**
     * Asks a server over a new connection.
     *
     * @param limit time to wait
     * @param callback called once, with nothing if the server does not answer in time or does not know the word
     */
    public static void ask(
            Host host, ZkServerAddress server, Duration limit, Consumer<Optional<ServerStatus>> callback) {
        new Question(callback).ask(host, server, limit);
    }

    private static Optional<ServerStatus> parse(String answer) {
        Matcher found = ANSWER.matcher(answer);
        return found.find()
                ? Optional.of(new ServerStatus(found.group(2), Long.parseUnsignedLong(found.group(1), 16)))
                : Optional.empty();
    }

    /** Collects the answer. The server closes the stream after it. */
    private static final class Question implements StreamHandler {

        private final Consumer<Optional<ServerStatus>> callback;
        private final ByteArrayOutputStream answer = new ByteArrayOutputStream();
        private boolean isAnswered;

        Question(Consumer<Optional<ServerStatus>> callback) {
            this.callback = callback;
        }

        void ask(Host host, ZkServerAddress server, Duration limit) {
            Stream stream = server.connect(host.network(), this);
            stream.send(ByteBuffer.wrap("srvr".getBytes(StandardCharsets.US_ASCII)));
            var _ = host.timers().schedule(limit, () -> {
                if (!isAnswered) {
                    stream.reset();
                    answered();
                }
            });
        }

        @Override
        public void onBytes(ByteBuffer bytes) {
            byte[] copy = new byte[Math.min(bytes.remaining(), LONGEST_ANSWER - answer.size())];
            bytes.duplicate().get(copy);
            answer.writeBytes(copy);
        }

        @Override
        public void onClosed(String reason) {
            answered();
        }

        private void answered() {
            if (!isAnswered) {
                isAnswered = true;
                callback.accept(parse(answer.toString(StandardCharsets.US_ASCII)));
            }
        }
    }
}
