package io.embeddedcluster.internal.kafka.handler.clients;

import static io.embeddedcluster.internal.kafka.acl.Operation.ALTER;

import io.embeddedcluster.internal.kafka.login.ScramChange;
import io.embeddedcluster.internal.kafka.login.ScramStore;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.AlterUserScramCredentialsRequest;
import io.embeddedcluster.internal.kafka.wire.message.AlterUserScramCredentialsResponse;
import io.embeddedcluster.internal.kafka.wire.message.AlterUserScramCredentialsResponse.AlterUserScramCredentialsResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Sets and deletes the SCRAM credentials of users.
 *
 * <p>Served versions: 0 (Apache Kafka 4.4: 0).
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-554%3A+Add+Broker-side+SCRAM+Config+API KIP-554
 */
public final class AlterUserScramCredentialsHandler
        extends RequestHandler<AlterUserScramCredentialsRequest, AlterUserScramCredentialsResponse> {

    private final ScramStore credentials;

    AlterUserScramCredentialsHandler(ScramStore credentials) {
        super(ApiKey.ALTER_USER_SCRAM_CREDENTIALS, AlterUserScramCredentialsRequest.TYPE);
        this.credentials = credentials;
    }

    @Override
    protected ErrorCode authorize(
            Request<AlterUserScramCredentialsRequest, AlterUserScramCredentialsResponse> request) {
        return request.rights().checkCluster(ALTER);
    }

    @Override
    public void handle(Request<AlterUserScramCredentialsRequest, AlterUserScramCredentialsResponse> request) {
        credentials.alter(changes(request.body()), request.later(results -> request.respond(response(results))));
    }

    private static List<ScramChange> changes(AlterUserScramCredentialsRequest request) {
        return Stream.concat(
                        request.deletions().stream()
                                .map(each -> new ScramChange(each.name(), each.mechanism(), Optional.empty())),
                        request.upsertions().stream()
                                .map(each -> new ScramChange(
                                        each.name(),
                                        each.mechanism(),
                                        Optional.of(new ScramChange.SaltedPassword(
                                                each.salt(), each.iterations(), each.saltedPassword())))))
                .toList();
    }

    private static AlterUserScramCredentialsResponse response(Map<String, ApiError> results) {
        AlterUserScramCredentialsResponse response = new AlterUserScramCredentialsResponse();
        results.forEach((user, result) -> response.results()
                .add(new AlterUserScramCredentialsResult()
                        .user(user)
                        .errorCode(result.error().code())
                        .errorMessage(result.message())));
        return response;
    }

    @Override
    public Optional<AlterUserScramCredentialsResponse> errorResponse(
            AlterUserScramCredentialsRequest request, short version, ErrorCode error) {
        Map<String, ApiError> results = new TreeMap<>();
        changes(request).forEach(change -> results.put(change.user(), new ApiError(error, null)));
        return Optional.of(response(results));
    }
}
