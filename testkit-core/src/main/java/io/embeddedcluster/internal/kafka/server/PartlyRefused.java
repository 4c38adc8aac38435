package io.embeddedcluster.internal.kafka.server;

import io.embeddedcluster.internal.edge.RequestPart;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.Part;
import io.embeddedcluster.internal.kafka.wire.PartList;
import io.embeddedcluster.internal.kafka.wire.RequestFrame;
import io.embeddedcluster.internal.kafka.wire.ResponseFrame;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A request of which the edge refuses some parts. The broker gets the other parts, and the edge adds the errors to its response. This works
 * in the same way in front of our brokers and of real brokers.
 *
 * <p>Threading: the event loop of the node.
 *
 * @param <Q> the request's message
 * @param <R> the response's message
 */
public final class PartlyRefused<Q extends WireMessage, R extends WireMessage> {

    /** A session counts its requests, and the metadata of no topic still lists the brokers. */
    private static final Set<ApiKey> SERVED_WITHOUT_PARTS =
            EnumSet.of(ApiKey.FETCH, ApiKey.SHARE_ACKNOWLEDGE, ApiKey.METADATA);

    private final RequestHandler<Q, R> handler;
    private final RequestFrame frame;
    private final RequestParts names;
    private final Set<Part> served;
    private final List<WireMessage> errors = new ArrayList<>();
    private @Nullable R refusalOfAll;

    /** @param parts the innermost parts of the request */
    PartlyRefused(RequestHandler<Q, R> handler, RequestFrame frame, List<Part> parts, RequestParts names) {
        this.handler = handler;
        this.frame = frame;
        this.names = names;
        this.served = new LinkedHashSet<>(parts);
    }

    /** Refuses the parts that lie within this part, unless they have an error already. */
    public void refuse(RequestPart named, ErrorCode error) {
        Set<Part> refused = new LinkedHashSet<>(served);
        refused.removeIf(part -> !names.named(part).isWithin(named));
        served.removeAll(refused);
        Q request = handler.read(frame);
        if (refused.contains(request.part(Part.UNNAMED))) {
            // An old version of the request has room for only one group.
            refusalOfAll = errorResponse(request, error).orElseThrow();
            return;
        }
        boolean namesOnlyGroup = !named.subjects().isEmpty()
                && named.subjects().stream().allMatch(subject -> subject.kind().equals(RequestSubjects.GROUP));
        List<WireMessage> ofParts = namesOnlyGroup
                ? List.of()
                : refused.stream()
                        .flatMap(part -> PartErrors.of(frame.api(), frame.version(), part, error).stream())
                        .toList();
        if (ofParts.isEmpty()) {
            PartList.retain(request, refused::contains);
            errorResponse(request, error).ifPresent(errors::add);
        } else {
            errors.addAll(ofParts);
        }
    }

    /**
     * {@return the request for the broker} A fetch keeps its partitions, because the broker must have the same session as the client. It does
     * not wait, because Kafka answers an error at once.
     */
    public Q rest() {
        Q request = handler.read(frame);
        if (request instanceof FetchRequest fetch) {
            fetch.maxWaitMs(0);
        } else {
            PartList.retain(request, served::contains);
        }
        return request;
    }

    /** {@return the response for the client if the broker must get nothing} */
    public Optional<R> responseWithoutBroker() {
        if (refusalOfAll != null) {
            return Optional.of(refusalOfAll);
        }
        if (frame.api() == ApiKey.ADD_PARTITIONS_TO_TXN) {
            // Kafka adds all partitions of a request to the transaction, or none.
            return errorResponse(rest(), ErrorCode.OPERATION_NOT_ATTEMPTED).map(this::withErrors);
        }
        return served.isEmpty() && !SERVED_WITHOUT_PARTS.contains(frame.api())
                ? errorResponse(rest(), ErrorCode.NONE).map(this::withErrors)
                : Optional.empty();
    }

    /** Adds the errors to the broker's response, and returns this response. */
    R withErrors(R response) {
        errors.forEach(error -> PartList.merge(response, error, names::named));
        return response;
    }

    /** {@return the response of a real broker, with the errors} */
    public R withErrors(ResponseFrame response) {
        R message = errorResponse(rest(), ErrorCode.NONE).orElseThrow();
        return withErrors(response.readInto(message, frame.api(), frame.version()));
    }

    private Optional<R> errorResponse(Q request, ErrorCode error) {
        return handler.errorResponse(request, frame.version(), error);
    }
}
