package io.embeddedcluster.internal.kafka.handler.clients;

import static io.embeddedcluster.internal.kafka.acl.Operation.ALTER;

import io.embeddedcluster.internal.kafka.acl.Acl;
import io.embeddedcluster.internal.kafka.acl.AclFilter;
import io.embeddedcluster.internal.kafka.acl.AclStore;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DeleteAclsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DeleteAclsResponse;
import io.embeddedcluster.internal.kafka.wire.message.DeleteAclsResponse.DeleteAclsFilterResult;
import io.embeddedcluster.internal.kafka.wire.message.DeleteAclsResponse.DeleteAclsMatchingAcl;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the ACLs that filters select, and returns them. A broker without an authorizer answers SECURITY_DISABLED.
 *
 * <p>Served versions: 1–3 (Apache Kafka 4.4: 1–3).
 */
public final class DeleteAclsHandler extends RequestHandler<DeleteAclsRequest, DeleteAclsResponse> {

    private final @Nullable AclStore acls;

    DeleteAclsHandler(@Nullable AclStore acls) {
        super(ApiKey.DELETE_ACLS, DeleteAclsRequest.TYPE);
        this.acls = acls;
    }

    @Override
    public void handle(Request<DeleteAclsRequest, DeleteAclsResponse> request) {
        List<AclFilter> filters = filters(request.body());
        if (!filters.stream().allMatch(AclFilter::isReadable)) {
            request.closeConnection("DeleteAcls has an unknown filter"); // Kafka fails to read such a request
        } else if (acls == null) {
            request.respond(
                    response(filters, new ApiError(ErrorCode.SECURITY_DISABLED, "No Authorizer is configured.")));
        } else if (request.rights().checkCluster(ALTER) != ErrorCode.NONE) {
            request.refuse(ErrorCode.CLUSTER_AUTHORIZATION_FAILED);
        } else {
            acls.remove(
                    acl -> filters.stream().anyMatch(filter -> filter.selects(acl)),
                    (stored, removed) -> request.later(() -> request.respond(new DeleteAclsResponse()
                                    .filterResults(filters.stream()
                                            .map(filter -> result(filter, stored, removed))
                                            .toList())))
                            .run());
        }
    }

    private static List<AclFilter> filters(DeleteAclsRequest request) {
        return request.filters().stream()
                .map(each -> new AclFilter(
                        each.resourceTypeFilter(),
                        each.resourceNameFilter(),
                        each.patternTypeFilter(),
                        each.principalFilter(),
                        each.hostFilter(),
                        each.operation(),
                        each.permissionType()))
                .toList();
    }

    private static DeleteAclsFilterResult result(AclFilter filter, ApiError stored, List<Acl> removed) {
        if (!filter.isKnown()) {
            return result(new ApiError(
                    ErrorCode.INVALID_REQUEST,
                    "The filter has an unknown resource type, pattern type, operation or permission type"));
        }
        return result(stored)
                .matchingAcls(removed.stream()
                        .filter(filter::selects)
                        .map(acl -> new DeleteAclsMatchingAcl()
                                .errorMessage(null)
                                .resourceType(acl.pattern().kind().code())
                                .resourceName(acl.pattern().name())
                                .patternType(acl.pattern().typeCode())
                                .principal(acl.principal())
                                .host(acl.host())
                                .operation(acl.operation().code())
                                .permissionType(acl.permissionCode()))
                        .toList());
    }

    private static DeleteAclsFilterResult result(ApiError error) {
        return new DeleteAclsFilterResult().errorCode(error.error().code()).errorMessage(error.message());
    }

    private static DeleteAclsResponse response(List<AclFilter> filters, ApiError error) {
        return new DeleteAclsResponse()
                .filterResults(filters.stream().map(filter -> result(error)).toList());
    }

    @Override
    public Optional<DeleteAclsResponse> errorResponse(DeleteAclsRequest request, short version, ErrorCode error) {
        return Optional.of(response(filters(request), new ApiError(error, null)));
    }
}
