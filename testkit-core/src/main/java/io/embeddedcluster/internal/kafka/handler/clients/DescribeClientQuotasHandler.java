package io.embeddedcluster.internal.kafka.handler.clients;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE_CONFIGS;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClientQuotasRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClientQuotasRequest.ComponentData;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClientQuotasResponse;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Answers that no client has quotas, unless the filter is invalid.
 *
 * <p>Served versions: 0–1 (Apache Kafka 4.4: 0–1).
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-546%3A+Add+Client+Quota+APIs+to+the+Admin+Client KIP-546
 */
public final class DescribeClientQuotasHandler
        extends RequestHandler<DescribeClientQuotasRequest, DescribeClientQuotasResponse> {

    private static final String IP = "ip";
    private static final Set<String> ENTITY_TYPES = new TreeSet<>(Set.of(IP, "user", "client-id"));

    /** The ways to match an entity: by its exact name, the default entity, or any entity with quotas. */
    private static final byte EXACT = 0;

    private static final byte DEFAULT = 1;
    private static final byte SPECIFIED = 2;

    DescribeClientQuotasHandler() {
        super(ApiKey.DESCRIBE_CLIENT_QUOTAS, DescribeClientQuotasRequest.TYPE);
    }

    @Override
    protected ErrorCode authorize(Request<DescribeClientQuotasRequest, DescribeClientQuotasResponse> request) {
        return request.rights().checkCluster(DESCRIBE_CONFIGS);
    }

    @Override
    public void handle(Request<DescribeClientQuotasRequest, DescribeClientQuotasResponse> request) {
        ErrorCode error = check(request.body().components());
        if (error == ErrorCode.NONE) {
            request.respond(
                    new DescribeClientQuotasResponse().errorMessage(null).entries(List.of()));
        } else {
            request.refuse(error);
        }
    }

    private static ErrorCode check(List<ComponentData> components) {
        Set<String> seen = new TreeSet<>();
        for (ComponentData component : components) {
            String type = component.entityType();
            if (type.isEmpty() || seen.contains(type)) {
                return ErrorCode.INVALID_REQUEST;
            }
            if (!ENTITY_TYPES.contains(type)) {
                return ErrorCode.UNSUPPORTED_VERSION;
            }
            boolean hasMatch = component.match() != null;
            boolean isValid = switch (component.matchType()) {
                case EXACT -> hasMatch;
                case DEFAULT, SPECIFIED -> !hasMatch;
                default -> false;
            };
            if (!isValid) {
                return ErrorCode.INVALID_REQUEST;
            }
            seen.add(type);
        }
        return seen.contains(IP) && seen.size() > 1 ? ErrorCode.INVALID_REQUEST : ErrorCode.NONE;
    }

    @Override
    public Optional<DescribeClientQuotasResponse> errorResponse(
            DescribeClientQuotasRequest request, short version, ErrorCode error) {
        return Optional.of(new DescribeClientQuotasResponse()
                .errorCode(error.code())
                .errorMessage(null)
                .entries(null));
    }
}
