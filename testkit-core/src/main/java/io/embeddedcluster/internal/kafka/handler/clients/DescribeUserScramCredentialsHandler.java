package io.embeddedcluster.internal.kafka.handler.clients;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;

import io.embeddedcluster.internal.kafka.login.ScramStore;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DescribeUserScramCredentialsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeUserScramCredentialsRequest.UserName;
import io.embeddedcluster.internal.kafka.wire.message.DescribeUserScramCredentialsResponse;
import io.embeddedcluster.internal.kafka.wire.message.DescribeUserScramCredentialsResponse.CredentialInfo;
import io.embeddedcluster.internal.kafka.wire.message.DescribeUserScramCredentialsResponse.DescribeUserScramCredentialsResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Returns the mechanisms and iterations of SCRAM credentials. A request without users asks for all users.
 *
 * <p>Served versions: 0 (Apache Kafka 4.4: 0).
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-554%3A+Add+Broker-side+SCRAM+Config+API KIP-554
 */
public final class DescribeUserScramCredentialsHandler
        extends RequestHandler<DescribeUserScramCredentialsRequest, DescribeUserScramCredentialsResponse> {

    private final ScramStore credentials;

    DescribeUserScramCredentialsHandler(ScramStore credentials) {
        super(ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS, DescribeUserScramCredentialsRequest.TYPE);
        this.credentials = credentials;
    }

    @Override
    protected ErrorCode authorize(
            Request<DescribeUserScramCredentialsRequest, DescribeUserScramCredentialsResponse> request) {
        return request.rights().checkCluster(DESCRIBE);
    }

    @Override
    public void handle(Request<DescribeUserScramCredentialsRequest, DescribeUserScramCredentialsResponse> request) {
        request.respond(response(request.body().users(), credentials.describe()));
    }

    private static DescribeUserScramCredentialsResponse response(
            @Nullable List<UserName> users, Map<String, Map<Byte, Integer>> all) {
        List<String> names = users == null || users.isEmpty()
                ? List.copyOf(all.keySet())
                : users.stream().map(UserName::name).toList();
        Map<String, ErrorCode> errors = new LinkedHashMap<>();
        names.forEach(name -> errors.merge(
                name,
                all.containsKey(name) ? ErrorCode.NONE : ErrorCode.RESOURCE_NOT_FOUND,
                (once, again) -> ErrorCode.DUPLICATE_RESOURCE));
        DescribeUserScramCredentialsResponse response = response(ErrorCode.NONE);
        errors.forEach((name, error) -> {
            DescribeUserScramCredentialsResult result = new DescribeUserScramCredentialsResult()
                    .user(name)
                    .errorCode(error.code())
                    .errorMessage(message(error, name));
            if (error == ErrorCode.NONE) {
                all.getOrDefault(name, Map.of())
                        .forEach((mechanism, iterations) -> result.credentialInfos()
                                .add(new CredentialInfo().mechanism(mechanism).iterations(iterations)));
            }
            response.results().add(result);
        });
        return response;
    }

    private static @Nullable String message(ErrorCode error, String user) {
        return switch (error) {
            case RESOURCE_NOT_FOUND -> "Attempt to describe a user credential that does not exist: " + user;
            case DUPLICATE_RESOURCE ->
                "Cannot describe SCRAM credentials for the same user twice in a single request: " + user;
            default -> null;
        };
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
