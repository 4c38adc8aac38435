package io.embeddedcluster.rabbitmq.internal.real;

import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.rabbitmq.internal.wire.ByteQueue;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import io.embeddedcluster.rabbitmq.internal.wire.MalformedFieldException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of Erlang's {@code epmd} for one node. If the node asks where another node listens, it learns the relay of this pair. So all its
 * traffic uses the links of the testkit.
 *
 * <p>Threading: the event loop of the node.
 *
 * @spec https://www.erlang.org/doc/apps/erts/erl_dist_protocol.html#epmd-protocol EPMD protocol
 */
final class PortMapper {

    private static final int NAMES = 110;
    private static final int REGISTERED = 118;
    private static final int FOUND = 119;
    private static final int REGISTER = 120;
    private static final int FIND = 122;

    /** The type, the protocol, and the highest and lowest version of a node, as they stand between its port and its name. */
    private static final byte[] TRAITS = {'M', 0, 0, 6, 0, 5};

    /** Lower numbers belong to old versions of Erlang. */
    private static final int LEAST_CREATION = 4;

    private final NodePorts own;

    /** The node itself, and the helpers that it starts during its boot. */
    private final Map<String, Integer> registered = new TreeMap<>();

    PortMapper(NodePorts own) {
        this.own = own;
    }

    StreamHandler accept(Stream stream) {
        return new Caller(stream);
    }

    private Optional<Integer> portOf(String name) {
        return own.relays().entrySet().stream()
                .filter(relay -> relay.getKey().value().equals(name))
                .map(Map.Entry::getValue)
                .findFirst()
                .or(() -> Optional.ofNullable(registered.get(name)));
    }

    private static String text(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes).toString();
    }

    /** One connection, which has one request. A name stays registered while its connection is open. */
    private final class Caller implements StreamHandler {

        private final Stream stream;
        private final ByteQueue bytes = new ByteQueue();
        private int requestBytes = -1;
        private @Nullable String name;

        Caller(Stream stream) {
            this.stream = stream;
        }

        @Override
        public void onBytes(ByteBuffer more) {
            if (name != null) {
                return;
            }
            bytes.add(more);
            if (requestBytes < 0 && bytes.sizeBytes() >= Short.BYTES) {
                requestBytes = Short.toUnsignedInt(bytes.take(Short.BYTES).getShort());
            }
            if (requestBytes >= 0 && bytes.sizeBytes() >= requestBytes) {
                try {
                    serve(new FieldReader(bytes.take(requestBytes)));
                } catch (MalformedFieldException notFromErlang) {
                    stream.close();
                }
            }
        }

        private void serve(FieldReader request) {
            switch (request.octet()) {
                case REGISTER -> register(request);
                case FIND -> find(request.rest());
                case NAMES ->
                    end(out -> {
                        out.int32(own.mapper());
                        registered.forEach((each, port) ->
                                out.raw(StandardCharsets.UTF_8.encode("name " + each + " at port " + port + "\n")));
                    });
                default -> stream.close();
            }
        }

        /** The creation tells the processes of this start from the processes of earlier starts. */
        private void register(FieldReader request) {
            int port = request.int16();
            for (int index = 0; index <= TRAITS.length; index++) {
                request.octet(); // up to the last byte of the name's length, which is below 256
            }
            name = request.shortText();
            registered.put(name, port);
            int creation = ThreadLocalRandom.current().nextInt(LEAST_CREATION, Integer.MAX_VALUE);
            stream.send(
                    FieldWriter.bytesOf(out -> out.octet(REGISTERED).octet(0).int32(creation)));
        }

        private void find(ByteBuffer wanted) {
            Optional<Integer> port = portOf(text(wanted.duplicate()));
            end(out -> {
                out.octet(FOUND).flag(port.isEmpty());
                port.ifPresent(number -> out.int16(number)
                        .raw(ByteBuffer.wrap(TRAITS))
                        .int16(wanted.remaining())
                        .raw(wanted)
                        .int16(0));
            });
        }

        private void end(Consumer<FieldWriter> answer) {
            stream.send(FieldWriter.bytesOf(answer));
            stream.close();
        }

        @Override
        public void onClosed(String reason) {
            if (name != null) {
                registered.remove(name);
            }
        }
    }
}
