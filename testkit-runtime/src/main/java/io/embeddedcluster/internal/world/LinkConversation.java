package io.embeddedcluster.internal.world;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.engine.live.ForwardingHandler;
import io.embeddedcluster.internal.engine.live.JoinedStreams;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.passage.Passage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

// Reference faults-by-name#moments: If the testkit does not know the protocol of a service, it cannot parse the
// requests. It then treats all bytes that the client sends before the next answer as one request.
/**
 * Shows the edge of a link one connection of any protocol. A request begins when the client sends data after the service, and its response begins with the
 * next data of the service. Its first verb of SQL or HTTP is the subject of the request.
 *
 * <p>Threading: the event loop of the link.
 */
final class LinkConversation {

    private static final Pattern WORD = Pattern.compile(
            "(?<![A-Z])(SELECT|INSERT|UPDATE|DELETE|MERGE|BEGIN|COMMIT|ROLLBACK|GET|POST|PUT|PATCH)(?![A-Z])");
    private static final int SEARCHED_BYTES = 200;

    /** If more pieces wait behind a held request or response, the connection is reset. */
    private static final int MOST_WAITING = 1_000;

    private final Host host;
    private final String peer;
    private final Runnable whenEnded;
    private Optional<EdgeRequest> unanswered = Optional.empty();
    private @Nullable JoinedStreams joined;
    private @Nullable Stream client;
    private Runnable whenClientLeaves = () -> {};

    LinkConversation(Host host, String peer, Runnable whenEnded) {
        this.host = host;
        this.peer = peer;
        this.whenEnded = whenEnded;
    }

    /** As {@link JoinedStreams#join}. */
    StreamHandler join(Stream accepted, Function<StreamHandler, Stream> connect) {
        client = accepted;
        JoinedStreams near = JoinedStreams.join(accepted, far -> connect.apply(new Direction(far, false)));
        joined = near;
        return new Direction(near, true);
    }

    /** Some databases send two bytes for each letter. */
    private EdgeRequest request(ByteBuffer bytes) {
        Matcher word = WORD.matcher(StandardCharsets.ISO_8859_1
                .decode(bytes.slice(bytes.position(), Math.min(bytes.remaining(), SEARCHED_BYTES)))
                .toString()
                .replace("\0", "")
                .toUpperCase(Locale.ROOT));
        return new EdgeRequest(
                "REQUEST",
                peer,
                "",
                0,
                new TreeSet<>(Set.of(new RequestSubject(host.name().value(), word.find() ? word.group() : "data"))),
                false);
    }

    private final class Direction extends ForwardingHandler {
        private final boolean isOfClient;
        private final Deque<Runnable> waiting = new ArrayDeque<>();
        private boolean isHeld;
        private boolean isLost;

        Direction(StreamHandler next, boolean isOfClient) {
            super(next);
            this.isOfClient = isOfClient;
        }

        @Override
        public void onBytes(ByteBuffer bytes) {
            inOrder(() -> {
                if (!isLost) {
                    show(new Step(() -> super.onBytes(bytes)), bytes);
                }
            });
        }

        private void show(Step step, ByteBuffer bytes) {
            Optional<EdgeRequest> open = unanswered;
            if (isOfClient && open.isEmpty() && host.edge().rules() != null) {
                EdgeRequest request = request(bytes);
                unanswered = Optional.of(request);
                step.admit(request);
            } else if (!isOfClient && open.isPresent()) {
                unanswered = Optional.empty();
                step.release(open.get());
            } else {
                step.pass();
            }
        }

        @Override
        protected void whenEnded(Runnable passing) {
            whenEnded.run();
            inOrder(passing);
            if (isOfClient) {
                whenClientLeaves.run();
            }
        }

        private void inOrder(Runnable event) {
            if (!isHeld) {
                event.run();
            } else if (waiting.size() < MOST_WAITING) {
                waiting.add(event);
            } else {
                Objects.requireNonNull(joined).reset();
            }
        }

        private final class Step extends Passage {
            private final Runnable passing;

            Step(Runnable passing) {
                super(host);
                this.passing = passing;
            }

            @Override
            protected void pass() {
                passing.run();
            }

            @Override
            protected void stop(boolean isForEver) {
                isLost = isForEver;
                isHeld = !isForEver;
            }

            @Override
            protected void onDisconnect(Runnable task) {
                whenClientLeaves = task;
                if (!Objects.requireNonNull(client).isOpen()) {
                    task.run();
                }
            }

            @Override
            protected void goOn() {
                isHeld = false;
                pass();
                while (!isHeld && !waiting.isEmpty()) {
                    waiting.removeFirst().run();
                }
            }

            @Override
            protected void refuse(String error) {
                throw new IllegalStateException("a link cannot answer with " + error);
            }

            @Override
            protected void reset() {
                Objects.requireNonNull(joined).reset();
            }

            @Override
            protected void close(String reason) {
                Objects.requireNonNull(client).close();
                Objects.requireNonNull(joined).onClosed(reason);
            }
        }
    }
}
