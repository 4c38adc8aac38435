package io.embeddedcluster.internal.zookeeper.handler;

import io.embeddedcluster.internal.zookeeper.tree.Znode;
import io.embeddedcluster.internal.zookeeper.tree.ZnodeTree;
import io.embeddedcluster.internal.zookeeper.wire.ReconfigRequest;
import io.embeddedcluster.internal.zookeeper.wire.ZkErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Changes the members of the ensemble: adds, changes or removes servers, or replaces the whole list.
 *
 * <p>The leader computes the new members before it appends the entry, because Raft changes the members at that moment. The
 * state is then the same as when the entry is applied. The errors are in ZooKeeper's order.
 *
 * <p>Stricter than ZooKeeper: a server's client port cannot be changed or removed, because a node keeps its port for life. This
 * is checked last.
 *
 * @spec https://zookeeper.apache.org/doc/r3.9.4/zookeeperReconfig.html ZooKeeper Dynamic Reconfiguration
 */
public final class ReconfigHandler implements WriteHandler<ReconfigRequest> {

    private static final long ANY_VERSION = -1;

    /**
     * The expected result of a request.
     *
     * @param error OK, or the reason why nothing changes
     * @param config the new configuration; null if it cannot be determined
     * @param isOwnLimit whether only this server refuses the request; ZooKeeper's own checks then come before this error
     */
    public record Plan(ZkErrorCode error, @Nullable EnsembleConfig config, boolean isOwnLimit) {

        private static Plan failed(ZkErrorCode error) {
            return new Plan(error, null, false);
        }

        // Reference zookeeper#reconfiguration: Our servers first check a `reconfig` as ZooKeeper does. They then answer
        // BAD_ARGUMENTS for what they do not support: a changed or missing client port, several addresses, TLS ports,
        // IPv6, groups, weights, and server ids outside of 1 to 254.
        private static Plan beyondOwnLimits(@Nullable EnsembleConfig config) {
            return new Plan(ZkErrorCode.BAD_ARGUMENTS, config, true);
        }
    }

    @Override
    public WriteResult handle(WriteContext context, ReconfigRequest request) {
        Plan plan = plan(context.transaction().tree(), context.rules(), request);
        if (!plan.error().isOk() && !plan.isOwnLimit()) {
            return WriteResult.failed(plan.error());
        }
        if (!isPermitted(context.transaction().tree(), context.rules(), context.ids())) {
            return WriteResult.failed(ZkErrorCode.NO_AUTH);
        }
        if (plan.config() == null || plan.isOwnLimit()) {
            return WriteResult.failed(plan.error());
        }
        String config = plan.config().withVersion(context.transaction().zxid()).toString();
        Znode node = context.transaction().setConfig(config.getBytes(StandardCharsets.UTF_8));
        // The reply has the same format as that of a getData, because strings and buffers have the same format.
        return WriteResult.done(config, node.stat());
    }

    /**
     * {@return whether a client with these identities may change the configuration; the ACL of a new ensemble permits no
     * client}
     */
    public static boolean isPermitted(ZnodeTree tree, OperationRules rules, List<AuthId> ids) {
        return rules.skipAcl() || Acls.permits(configNode(tree).acl(), Acls.WRITE, ids);
    }

    private static Znode configNode(ZnodeTree tree) {
        return Objects.requireNonNull(tree.find(ZnodeTree.CONFIG));
    }

    /** {@return the new configuration, without a check of the client's permissions} */
    public static Plan plan(ZnodeTree tree, OperationRules rules, ReconfigRequest request) {
        if (!rules.reconfigEnabled()) {
            return Plan.failed(ZkErrorCode.RECONFIG_DISABLED);
        }
        EnsembleConfig present = EnsembleConfig.of(tree);
        if (rules.standaloneEnabled() && present.members().size() < 2) {
            return Plan.failed(ZkErrorCode.UNIMPLEMENTED);
        }
        if (request.configVersion() != ANY_VERSION && request.configVersion() != present.version()) {
            return Plan.failed(ZkErrorCode.BAD_VERSION);
        }
        EnsembleConfig next;
        try {
            next = request.members() == null
                    ? changed(present, request.joining(), request.leaving())
                    : replaced(request.members(), rules);
        } catch (NumberFormatException notCaughtThereEither) {
            return Plan.failed(ZkErrorCode.MARSHALLING_ERROR);
        } catch (BeyondLimitsException ours) {
            return Plan.beyondOwnLimits(null);
        } catch (IllegalArgumentException malformed) {
            return Plan.failed(ZkErrorCode.BAD_ARGUMENTS);
        }
        if (next.participants().size() < (rules.standaloneEnabled() ? 2 : 1)) {
            return Plan.failed(ZkErrorCode.BAD_ARGUMENTS);
        }
        return movesPort(present, next) ? Plan.beyondOwnLimits(next) : new Plan(ZkErrorCode.OK, next, false);
    }

    private static EnsembleConfig changed(EnsembleConfig present, @Nullable String joining, @Nullable String leaving) {
        TreeMap<Integer, EnsembleMember> next = new TreeMap<>(present.members());
        for (String each : split(leaving, ",")) {
            long id = Long.parseLong(each);
            next.values().removeIf(member -> member.id() == id);
        }
        for (String line : split(joining, ",")) {
            EnsembleMember member = joining(line);
            for (EnsembleMember other : next.values()) {
                if (other.id() != member.id() && other.conflictsWith(member)) {
                    throw new IllegalArgumentException(member + " has an address of " + other);
                }
            }
            next.put(member.id(), member);
        }
        return new EnsembleConfig(next, present.version());
    }

    private static EnsembleMember joining(String line) {
        List<String> parts = split(line, "=");
        if (parts.size() != 2) {
            throw new IllegalArgumentException("server line " + line);
        }
        String key = parts.get(0);
        EnsembleMember member =
                EnsembleMember.parse(EnsembleMember.parseId(key.substring(key.lastIndexOf('.') + 1)), parts.get(1));
        if (member.clientAddress() == null) {
            throw new IllegalArgumentException("no client port in " + line);
        }
        return member;
    }

    private static EnsembleConfig replaced(String members, OperationRules rules) {
        EnsembleConfig next = EnsembleConfig.parse(members.replace(',', '\n'));
        int participants = next.participants().size();
        boolean isTooSmall = participants < (rules.standaloneEnabled() ? 2 : 1);
        if (isTooSmall && (!rules.standaloneEnabled() || !next.observers().isEmpty())) {
            // observed: MARSHALLING_ERROR, as for an id that is not a number
            throw new NumberFormatException(participants + " participants");
        }
        return next;
    }

    private static List<String> split(@Nullable String list, String separator) {
        return list == null
                ? List.of()
                : Arrays.stream(list.split(separator, -1))
                        .map(String::trim)
                        .filter(each -> !each.isEmpty())
                        .toList();
    }

    // Reference zookeeper#reconfiguration: A server always listens on the client port with which it started. If a
    // `reconfig` adds this server to the ensemble and names a different client port for it, clients must still use the
    // original port.
    private static boolean movesPort(EnsembleConfig present, EnsembleConfig next) {
        return next.members().values().stream().anyMatch(member -> {
            EnsembleMember before = present.member(member.id());
            return before != null && member.hasOtherClientPort(before);
        });
    }
}
