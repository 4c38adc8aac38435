package io.embeddedcluster.corpus.zeromq;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import io.embeddedcluster.zeromq.ZeroMqLink;
import io.embeddedcluster.zeromq.junit.EmbeddedZeroMq;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/**
 * The camera keeps its buffers small. It begins again for each subscription, because a lost connection loses frames. But it believes that an open connection loses nothing. The
 * twin sets {@code XPUB_NODROP}, and repeats a send that has failed.
 *
 * @see <a href="https://github.com/zeromq/libzmq/issues/3689">zeromq/libzmq#3689</a>
 */
@EmbeddedZeroMq(name = "frames")
class PublisherDropsAtItsHighWaterMark extends Entry {

    private static final int FRAME_COUNT = 24;

    private static final String PIXELS = "x".repeat(100_000);

    @ExploreTest
    void eachFrameIsRecorded(World world, ZeroMqLink frames) {
        Set<String> recorded = ConcurrentHashMap.newKeySet();
        Worker camera = new Camera().start(frames.endpoint());
        Worker recorder = Sockets.subscribe(
                socket -> socket.bind(frames.boundEndpoint()),
                frame -> recorded.add(frame.substring(0, frame.indexOf(' '))));
        try (camera;
                recorder) {
            world.await().until("all frames are recorded", () -> recorded.size() == FRAME_COUNT);
        }
    }

    private final class Camera {

        private int next = FRAME_COUNT;

        Worker start(String endpoint) {
            ZContext context = new ZContext();
            ZMQ.Socket socket = Sockets.open(context, SocketType.XPUB);
            socket.setXpubVerbose(true);

            socket.setXpubNoDrop(!isWrong);
            socket.setSndHWM(20);
            socket.setSendBufferSize(16_000);
            Sockets.connectWithHeartbeats(socket, endpoint);
            return new Worker(
                    () -> {
                        if (Sockets.hasNewSubscriber(socket)) {
                            next = 0;
                        }
                        if (next < FRAME_COUNT && socket.send(next + " " + PIXELS)) {
                            next++;
                        }
                        work(100);
                    },
                    context);
        }
    }
}
