package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.live.ProgramPort;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds out which server has opened a connection to another server, so that the connection can use the link between these two nodes.
 *
 * <p>All servers have the same IP address, so only the client id of the first request names the server. Observed in Kafka 3.9 to 4.4: the
 * first number in this id is the node id, as in {@code broker-2-fetcher-0}, {@code raft-client-10001} or {@code 2}.
 *
 * @param nodes the node in front of each server, by the server's node id in Kafka
 */
record PeerConnections(Map<Integer, NodeName> nodes) implements ProgramPort.Owners {

    /** After the length of the frame, the API key, the API version and the correlation id. */
    private static final int CLIENT_ID_LENGTH_AT = Integer.BYTES + 2 * Short.BYTES + Integer.BYTES;

    private static final int CLIENT_ID_AT = CLIENT_ID_LENGTH_AT + Short.BYTES;

    private static final Pattern NODE_ID = Pattern.compile("\\d{1,9}");

    @Override
    public Optional<NodeName> of(ByteBuffer firstBytes) {
        ByteBuffer request = firstBytes.slice();
        if (request.remaining() < CLIENT_ID_AT) {
            return Optional.empty();
        }
        int lengthBytes = Math.max(0, request.getShort(CLIENT_ID_LENGTH_AT));
        if (request.remaining() < CLIENT_ID_AT + lengthBytes) {
            return Optional.empty();
        }
        String clientId = StandardCharsets.UTF_8
                .decode(request.slice(CLIENT_ID_AT, lengthBytes))
                .toString();
        Matcher nodeId = NODE_ID.matcher(clientId);
        NodeName node = nodeId.find() ? nodes.get(Integer.valueOf(nodeId.group())) : null;
        if (node == null) {
            throw new IllegalArgumentException("a connection between two servers has the client id \"" + clientId
                    + "\" (expected: an id that contains one of the node ids " + nodes.keySet() + ")");
        }
        return Optional.of(node);
    }
}
