package io.embeddedcluster.internal.kafka.acl;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.AuthorizerConfig;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The rules of Kafka's {@code StandardAuthorizer}. A super user may do everything. For other users, an ACL that denies has priority over an
 * ACL that allows. If no ACL of any user is about a resource, {@code allow.everyone.if.no.acl.found} decides.
 *
 * <p>Threading: the broker's event loop.
 *
 * @spec https://kafka.apache.org/documentation/#security_authz Kafka documentation: authorization and ACLs
 */
public final class Authorizer {

    /** Clients repeat a refused request at once. The journal gets the same refusal at most once in this time. */
    private static final Duration JOURNAL_PAUSE = Duration.ofSeconds(1);

    private static final int REMEMBERED_REFUSALS = 1_000;

    /** Kafka asks for a topic with this name to learn whether a user may write to topics that no ACL is about. */
    private static final String UNMENTIONED_TOPIC = "hardcode";

    private final Host host;
    private final Set<Acl> acls;
    private final List<String> superUsers;
    private final boolean allowsWithoutAcl;
    private final boolean hasRanges;
    private final Map<String, Long> journaledNanos = new LinkedHashMap<>();

    /** Makes the authorizer of a broker with these configs, and with a view of its ACLs. */
    public Authorizer(Host host, BrokerConfig config, Set<Acl> acls) {
        this.host = host;
        this.acls = acls;
        this.hasRanges = config.release().hasAclRanges();
        this.superUsers = AuthorizerConfig.superUsers(config);
        this.allowsWithoutAcl = config.booleanValue(AuthorizerConfig.ALLOW_EVERYONE);
    }

    /** Returns what a client may do. The answers follow later changes of the ACLs. */
    public Rights rightsOf(Caller caller) {
        return superUsers.contains(caller.principal()) ? Rights.ALL : new RightsByAcls(caller);
    }

    private final class RightsByAcls extends Rights {

        private final Caller caller;

        RightsByAcls(Caller caller) {
            this.caller = caller;
        }

        @Override
        public boolean allows(Operation operation, ResourceKind kind, String name) {
            boolean hasAcl = false;
            boolean isAllowed = false;
            for (Acl acl : acls) {
                if (acl.pattern().kind() == kind && acl.pattern().covers(name)) {
                    hasAcl = true;
                    if (acl.decides(operation) && acl.isFor(caller, hasRanges)) {
                        if (!acl.isAllowed()) {
                            return false;
                        }
                        isAllowed = true;
                    }
                }
            }
            return hasAcl ? isAllowed : allowsWithoutAcl;
        }

        @Override
        public boolean allowsWritingToSomeTopic() {
            List<Acl> own = acls.stream()
                    .filter(acl -> acl.pattern().kind() == ResourceKind.TOPIC
                            && acl.decides(Operation.WRITE)
                            && acl.isFor(caller, hasRanges))
                    .toList();
            return allows(Operation.WRITE, ResourceKind.TOPIC, UNMENTIONED_TOPIC)
                    || own.stream()
                            .filter(Acl::isAllowed)
                            .anyMatch(allowed -> own.stream()
                                    .noneMatch(other -> !other.isAllowed()
                                            && other.pattern().covers(allowed.pattern())));
        }

        @Override
        void recordRefusal(String right) {
            String sentence = "client " + caller.user() + " was refused: no right to " + right;
            long now = host.clock().nanos();
            Long before = journaledNanos.get(sentence);
            if (before == null || now - before >= JOURNAL_PAUSE.toNanos()) {
                if (journaledNanos.size() == REMEMBERED_REFUSALS) {
                    journaledNanos.clear();
                }
                journaledNanos.put(sentence, now);
                host.journal()
                        .record(
                                "access-refused",
                                sentence + " (api=" + caller.api() + " client.id=" + caller.clientId() + " host="
                                        + caller.address() + ")");
            }
        }
    }
}
