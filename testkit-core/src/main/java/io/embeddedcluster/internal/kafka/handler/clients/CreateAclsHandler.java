package io.embeddedcluster.internal.kafka.handler.clients;

import static io.embeddedcluster.internal.kafka.acl.Operation.ALTER;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.CLUSTER;

import io.embeddedcluster.internal.kafka.acl.Acl;
import io.embeddedcluster.internal.kafka.acl.AclFilter;
import io.embeddedcluster.internal.kafka.acl.AclHost;
import io.embeddedcluster.internal.kafka.acl.AclStore;
import io.embeddedcluster.internal.kafka.acl.Operation;
import io.embeddedcluster.internal.kafka.acl.ResourceKind;
import io.embeddedcluster.internal.kafka.acl.ResourcePattern;
import io.embeddedcluster.internal.kafka.config.KafkaRelease;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.CreateAclsRequest;
import io.embeddedcluster.internal.kafka.wire.message.CreateAclsRequest.AclCreation;
import io.embeddedcluster.internal.kafka.wire.message.CreateAclsResponse;
import io.embeddedcluster.internal.kafka.wire.message.CreateAclsResponse.AclCreationResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Adds ACLs. A broker without an authorizer answers SECURITY_DISABLED.
 *
 * <p>Served versions: 1–3 (Apache Kafka 4.4: 1–3).
 */
public final class CreateAclsHandler extends RequestHandler<CreateAclsRequest, CreateAclsResponse> {

    private final @Nullable AclStore acls;
    private final KafkaRelease release;

    CreateAclsHandler(@Nullable AclStore acls, KafkaRelease release) {
        super(ApiKey.CREATE_ACLS, CreateAclsRequest.TYPE);
        this.acls = acls;
        this.release = release;
    }

    @Override
    public void handle(Request<CreateAclsRequest, CreateAclsResponse> request) {
        List<AclCreation> creations = request.body().creations();
        if (!creations.stream().allMatch(creation -> codes(creation).isReadable())) {
            request.closeConnection("CreateAcls has an unknown code"); // Kafka fails to read such a request
        } else if (acls == null) {
            request.respond(response(
                    creations, creation -> new ApiError(ErrorCode.SECURITY_DISABLED, "No Authorizer is configured.")));
        } else if (request.rights().checkCluster(ALTER) != ErrorCode.NONE) {
            request.refuse(ErrorCode.CLUSTER_AUTHORIZATION_FAILED);
        } else if (creations.stream().anyMatch(CreateAclsHandler::isFilter)) {
            request.refuse(ErrorCode.UNKNOWN_SERVER_ERROR); // observed: broker 4.4 fails at the whole request
        } else {
            acls.add(
                    creations.stream()
                            .filter(creation -> complaint(creation).isEmpty())
                            .map(CreateAclsHandler::acl)
                            .toList(),
                    request.later(stored -> request.respond(response(
                            creations,
                            creation -> complaint(creation)
                                    .map(text -> new ApiError(ErrorCode.INVALID_REQUEST, text))
                                    .orElse(stored)))));
        }
    }

    private static AclFilter codes(AclCreation creation) {
        return new AclFilter(
                creation.resourceType(),
                null,
                creation.resourcePatternType(),
                null,
                null,
                creation.operation(),
                creation.permissionType());
    }

    /** Returns whether the ACL has a code that only filters can have. */
    private static boolean isFilter(AclCreation creation) {
        return creation.resourcePatternType() == AclFilter.MATCH
                || List.of(
                                creation.resourceType(),
                                creation.resourcePatternType(),
                                creation.operation(),
                                creation.permissionType())
                        .contains(AclFilter.ANY);
    }

    private Optional<String> complaint(AclCreation creation) {
        String name = creation.resourceName();
        if (!codes(creation).isKnown()) {
            return Optional.of("The ACL has an unknown resource type, pattern type, operation or permission type");
        }
        if (creation.resourceType() == CLUSTER.code() && !name.equals(ResourceKind.CLUSTER_NAME)) {
            return Optional.of("cluster " + name + " (expected: " + ResourceKind.CLUSTER_NAME + ")");
        }
        if (name.isEmpty()) {
            return Optional.of("The name of the resource is empty");
        }
        if (release.hasAclRanges() && !AclHost.isAccepted(creation.host())) {
            return Optional.of(
                    "host \"" + creation.host() + "\" (expected: *, an IP address, or a range such as 10.0.0.0/8)");
        }
        return creation.principal().contains(":")
                ? Optional.empty()
                : Optional.of("Could not parse principal from `" + creation.principal()
                        + "` (expected: a type and a name, as in User:orders)");
    }

    private static Acl acl(AclCreation creation) {
        return new Acl(
                new ResourcePattern(
                        ResourceKind.of(creation.resourceType()).orElseThrow(),
                        creation.resourceName(),
                        creation.resourcePatternType() == ResourcePattern.PREFIXED),
                creation.principal(),
                creation.host(),
                Operation.of(creation.operation()).orElseThrow(),
                creation.permissionType() == Acl.ALLOW);
    }

    private static CreateAclsResponse response(List<AclCreation> creations, Function<AclCreation, ApiError> results) {
        return new CreateAclsResponse()
                .results(creations.stream()
                        .map(results)
                        .map(result -> new AclCreationResult()
                                .errorCode(result.error().code())
                                .errorMessage(result.message()))
                        .toList());
    }

    @Override
    public Optional<CreateAclsResponse> errorResponse(CreateAclsRequest request, short version, ErrorCode error) {
        return Optional.of(response(request.creations(), creation -> new ApiError(error, null)));
    }
}
