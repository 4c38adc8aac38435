package io.embeddedcluster.internal.engine.process;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestPart;
import java.nio.ByteBuffer;
import java.util.Optional;

/** What a {@link RelayedClient} must know of a protocol, for one connection. Only the testkit implements this interface. Threading: one thread. */
public interface Conversation {

    /** {@return a new cutter for the bytes of the client} */
    Frames requests();

    /** {@return a new cutter for the bytes of the server} */
    Frames responses();

    /**
     * Reads the next request.
     *
     * @throws IllegalArgumentException if the request is malformed
     */
    Exchange begin(ByteBuffer request);

    /** {@return a frame of the server as the edge sees it, if the frame is a message that answers no request} */
    default Optional<EdgeRequest> message(ByteBuffer frame) {
        return Optional.empty();
    }

    /** One request, until its response. */
    interface Exchange {

        /** {@return the request as the rules of the edge see it} */
        EdgeRequest atEdge();

        /** {@return the frame for the server} */
        ByteBuffer request();

        /** {@return whether the server answers this request} */
        boolean wantsResponse();

        /** {@return whether a frame that is no message is the response; otherwise the frame passes as it is} */
        boolean isAnsweredBy(ByteBuffer frame);

        /** Learns from the response, and returns the frame for the client. */
        ByteBuffer answered(ByteBuffer response);

        /** {@return whether a response has nothing that the client has asked for, as a fetch without records} */
        default boolean isInVain(ByteBuffer response) {
            return false;
        }

        /** {@return the frame that answers the request with this error; empty if the client expects no response} */
        Optional<ByteBuffer> refusal(String error);

        /** Takes a part out of the {@link #request}, and puts the error into the response. A protocol with parts must override this method. */
        default void refusePart(RequestPart part, String error) {
            throw new IllegalStateException("the requests of this protocol have no parts");
        }

        /** {@return the whole response, if the refused parts leave nothing that the server must get} */
        default Optional<ByteBuffer> responseWithoutServer() {
            return Optional.empty();
        }

        /** {@return a request that the server must get instead of a refused request, and that it answers with one frame} */
        default Optional<ByteBuffer> substitute() {
            return Optional.empty();
        }
    }
}
