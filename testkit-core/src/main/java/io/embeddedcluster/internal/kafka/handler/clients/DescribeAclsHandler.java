package io.embeddedcluster.internal.kafka.handler.clients;

import static io.embeddedcluster.internal.kafka.acl.Operation.DESCRIBE;

import io.embeddedcluster.internal.kafka.acl.Acl;
import io.embeddedcluster.internal.kafka.acl.AclFilter;
import io.embeddedcluster.internal.kafka.acl.AclStore;
import io.embeddedcluster.internal.kafka.acl.ResourcePattern;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.server.Request;
import io.embeddedcluster.internal.kafka.server.RequestHandler;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.DescribeAclsRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeAclsResponse;
import io.embeddedcluster.internal.kafka.wire.message.DescribeAclsResponse.AclDescription;
import io.embeddedcluster.internal.kafka.wire.message.DescribeAclsResponse.DescribeAclsResource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Returns the ACLs that a filter selects. A broker without an authorizer answers SECURITY_DISABLED.
 *
 * <p>Served versions: 1–3 (Apache Kafka 4.4: 1–3).
 */
public final class DescribeAclsHandler extends RequestHandler<DescribeAclsRequest, DescribeAclsResponse> {

    private final @Nullable AclStore acls;

    DescribeAclsHandler(@Nullable AclStore acls) {
        super(ApiKey.DESCRIBE_ACLS, DescribeAclsRequest.TYPE);
        this.acls = acls;
    }

    @Override
    public void handle(Request<DescribeAclsRequest, DescribeAclsResponse> request) {
        DescribeAclsRequest body = request.body();
        AclFilter filter = new AclFilter(
                body.resourceTypeFilter(),
                body.resourceNameFilter(),
                body.patternTypeFilter(),
                body.principalFilter(),
                body.hostFilter(),
                body.operation(),
                body.permissionType());
        if (!filter.isReadable()) {
            request.closeConnection("DescribeAcls has an unknown filter"); // Kafka fails to read such a request
        } else if (acls == null) {
            request.respond(
                    response(ErrorCode.SECURITY_DISABLED).errorMessage("No Authorizer is configured on the broker"));
        } else if (request.rights().checkCluster(DESCRIBE) != ErrorCode.NONE) {
            request.refuse(ErrorCode.CLUSTER_AUTHORIZATION_FAILED);
        } else {
            request.respond(response(ErrorCode.NONE)
                    .resources(byPattern(
                            acls.all().stream().filter(filter::selects).toList())));
        }
    }

    private static List<DescribeAclsResource> byPattern(List<Acl> selected) {
        Map<ResourcePattern, DescribeAclsResource> resources = new LinkedHashMap<>();
        for (Acl acl : selected) {
            resources
                    .computeIfAbsent(
                            acl.pattern(),
                            pattern -> new DescribeAclsResource()
                                    .resourceType(pattern.kind().code())
                                    .resourceName(pattern.name())
                                    .patternType(pattern.typeCode()))
                    .acls()
                    .add(new AclDescription()
                            .principal(acl.principal())
                            .host(acl.host())
                            .operation(acl.operation().code())
                            .permissionType(acl.permissionCode()));
        }
        return List.copyOf(resources.values());
    }

    private static DescribeAclsResponse response(ErrorCode error) {
        return new DescribeAclsResponse().errorCode(error.code()).errorMessage(null);
    }

    @Override
    public Optional<DescribeAclsResponse> errorResponse(DescribeAclsRequest request, short version, ErrorCode error) {
        return Optional.of(response(error));
    }
}
