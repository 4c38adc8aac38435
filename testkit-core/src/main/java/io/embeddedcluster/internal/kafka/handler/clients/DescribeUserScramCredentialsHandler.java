package io.embeddedcluster.internal.kafka.handler.clients;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DescribeUserScramCredentialsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeUserScramCredentialsRequest.UserName;
import io.embeddedcluster.internal.kafka.wire.message.DescribeUserScramCredentialsResponse;
import io.embeddedcluster.internal.kafka.wire.message.DescribeUserScramCredentialsResponse.DescribeUserScramCredentialsResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Answers that no user has SCRAM credentials. A user in the request is not found, and a request without users gets an empty list.
 *
 * <p>Served versions: 0 (Apache Kafka 4.4: 0).
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-554%3A+Add+Broker-side+SCRAM+Config+API KIP-554
 */
public final class DescribeUserScramCredentialsHandler
        extends RequestHandler<DescribeUserScramCredentialsRequest, DescribeUserScramCredentialsResponse> {

    DescribeUserScramCredentialsHandler() {
        super(ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS, DescribeUserScramCredentialsRequest.TYPE);
    }

    @Override
    protected ErrorCode authorize(
            Request<DescribeUserScramCredentialsRequest, DescribeUserScramCredentialsResponse> request) {
        return request.rights().checkCluster(DESCRIBE);
    }

    @Override
    public void handle(Request<DescribeUserScramCredentialsRequest, DescribeUserScramCredentialsResponse> request) {
        List<UserName> users = request.body().users();
        Map<String, ErrorCode> errors = new LinkedHashMap<>();
        if (users != null) {
            users.forEach(user -> errors.merge(
                    user.name(), ErrorCode.RESOURCE_NOT_FOUND, (once, again) -> ErrorCode.DUPLICATE_RESOURCE));
        }
        request.respond(response(ErrorCode.NONE)
                .results(errors.entrySet().stream()
                        .map(entry -> new DescribeUserScramCredentialsResult()
                                .user(entry.getKey())
                                .errorCode(entry.getValue().code())
                                .errorMessage(null))
                        .toList()));
    }

    private static DescribeUserScramCredentialsResponse response(ErrorCode error) {
        return new DescribeUserScramCredentialsResponse()
                .errorCode(error.code())
                .errorMessage(null);
    }

    @Override
    public Optional<DescribeUserScramCredentialsResponse> errorResponse(
            DescribeUserScramCredentialsRequest request, short version, ErrorCode error) {
        List<UserName> users = request.users();
        // As in Kafka's own class of this request, the results contain no user names.
        return Optional.of(response(error)
                .results((users == null ? List.<UserName>of() : users)
                        .stream()
                                .map(user -> new DescribeUserScramCredentialsResult()
                                        .errorCode(error.code())
                                        .errorMessage(null))
                                .toList()));
    }
}
