package io.embeddedcluster.apache;

import io.embeddedcluster.Cluster;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.AclDeleteResult.AclBindingDeleteResult;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;

/**
 * The ACLs of embedded brokers, with the Java interface of a real authorizer. It only creates, deletes and lists them, as the super user.
 * A principal of another type, such as {@code Group:client}, is the {@linkplain Logins user with this name}.
 */
record AuthorizerObject(Cluster cluster) implements Authorizer {

    @Override
    public List<CompletableFuture<AclCreateResult>> createAcls(
            AuthorizableRequestContext context, List<AclBinding> acls) {
        List<AclBinding> ofUsers =
                acls.stream().map(acl -> renamed(acl, AuthorizerObject::asUser)).toList();
        call(admin -> admin.createAcls(ofUsers).all());
        return acls.stream()
                .map(acl -> CompletableFuture.completedFuture(AclCreateResult.SUCCESS))
                .toList();
    }

    @Override
    public List<CompletableFuture<AclDeleteResult>> deleteAcls(
            AuthorizableRequestContext context, List<AclBindingFilter> filters) {
        return filters.stream()
                .map(filter ->
                        call(admin -> admin.deleteAcls(List.of(ofUsers(filter))).all()))
                .map(acls -> acls.stream()
                        .map(AuthorizerObject::ofTest)
                        .map(AclBindingDeleteResult::new)
                        .toList())
                .map(deleted -> CompletableFuture.completedFuture(new AclDeleteResult(deleted)))
                .toList();
    }

    @Override
    public List<AclBinding> acls(AclBindingFilter filter) {
        return call(admin -> admin.describeAcls(ofUsers(filter)).values()).stream()
                .map(AuthorizerObject::ofTest)
                .toList();
    }

    private <T> T call(Function<Admin, KafkaFuture<T>> request) {
        try (Admin admin = Admin.create(cluster.clientProperties())) {
            return request.apply(admin)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
    }

    private static String asUser(String principal) {
        return principal == null || principal.startsWith("User:") ? principal : "User:" + principal;
    }

    private static AclBindingFilter ofUsers(AclBindingFilter filter) {
        AccessControlEntryFilter entry = filter.entryFilter();
        return new AclBindingFilter(
                filter.patternFilter(),
                new AccessControlEntryFilter(
                        asUser(entry.principal()), entry.host(), entry.operation(), entry.permissionType()));
    }

    private static AclBinding ofTest(AclBinding acl) {
        return renamed(acl, principal -> principal.replaceFirst("^User:(?=.*:)", ""));
    }

    private static AclBinding renamed(AclBinding acl, UnaryOperator<String> principal) {
        AccessControlEntry entry = acl.entry();
        return new AclBinding(
                acl.pattern(),
                new AccessControlEntry(
                        principal.apply(entry.principal()), entry.host(), entry.operation(), entry.permissionType()));
    }

    @Override
    public List<AuthorizationResult> authorize(AuthorizableRequestContext context, List<Action> actions) {
        throw new UnsupportedOperationException("the object of a real authorizer: authorize");
    }

    @Override
    public Map<Endpoint, CompletionStage<Void>> start(AuthorizerServerInfo server) {
        return Map.of();
    }

    @Override
    public void configure(Map<String, ?> configs) {}

    @Override
    public void close() {}
}
