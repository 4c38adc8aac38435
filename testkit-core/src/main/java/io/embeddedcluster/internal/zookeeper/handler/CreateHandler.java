package io.embeddedcluster.internal.zookeeper.handler;

import io.embeddedcluster.internal.zookeeper.tree.EphemeralOwner;
import io.embeddedcluster.internal.zookeeper.tree.Znode;
import io.embeddedcluster.internal.zookeeper.tree.ZnodePath;
import io.embeddedcluster.internal.zookeeper.wire.Acl;
import io.embeddedcluster.internal.zookeeper.wire.CreateMode;
import io.embeddedcluster.internal.zookeeper.wire.CreateRequest;
import io.embeddedcluster.internal.zookeeper.wire.OpCode;
import io.embeddedcluster.internal.zookeeper.wire.Stat;
import io.embeddedcluster.internal.zookeeper.wire.ZkErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates a znode: create, create2, createContainer and createTTL.
 *
 * <p>The checks are in ZooKeeper's order, because a request with several faults gets the error of the first check that fails.
 */
final class CreateHandler implements WriteHandler<CreateRequest> {

    private static final int SUFFIX_PLACES = 10;

    @Override
    public WriteResult handle(WriteContext context, CreateRequest request) {
        CreateMode mode = CreateMode.of(request.flags());
        if (mode == null) {
            return WriteResult.failed(ZkErrorCode.BAD_ARGUMENTS);
        }
        if (mode.isTtl() && !context.rules().extendedTypes()) {
            return WriteResult.failed(ZkErrorCode.UNIMPLEMENTED);
        }
        if (!hasRightTtl(request, mode) || request.path().indexOf('/') < 0 || ZnodePath.holdsNull(request.path())) {
            return WriteResult.failed(ZkErrorCode.BAD_ARGUMENTS);
        }
        List<Acl> acl = Acls.resolve(request.acl(), context.ids(), context.rules());
        if (acl == null) {
            return WriteResult.failed(ZkErrorCode.INVALID_ACL);
        }
        String parentPath = ZnodePath.parentOf(request.path());
        Znode parent = context.find(parentPath);
        if (parent == null) {
            return WriteResult.failed(ZkErrorCode.NO_NODE);
        }
        if (!context.permits(parent.acl(), Acls.CREATE)) {
            return WriteResult.failed(ZkErrorCode.NO_AUTH);
        }
        String path = request.path()
                + (mode.isSequential() ? suffix(context.transaction().nextChildNumber(parentPath)) : "");
        ZkErrorCode error = checkPlace(context, path, parent);
        if (error != null) {
            return WriteResult.failed(error);
        }
        error = QuotaRule.check(context, path, request.data() == null ? 0 : request.data().length, 1);
        if (error != null) {
            return WriteResult.failed(error);
        }
        long owner = owner(mode, request, context.session());
        Stat stat = context.transaction().create(path, request.data(), acl, owner);
        return WriteResult.done(path, request.op() == OpCode.CREATE ? null : stat);
    }

    // Reference zookeeper#stricter-or-more-robust: a createTTL request has neither a TTL nor a create mode with a TTL |
    // the server stops | BAD_ARGUMENTS
    /** A TTL is valid only for a TTL node, and only createTTL creates a TTL node. */
    private static boolean hasRightTtl(CreateRequest request, CreateMode mode) {
        if (mode.isTtl()) {
            return request.ttlMillis() > 0 && request.ttlMillis() <= EphemeralOwner.MAX_TTL_MILLIS;
        }
        return request.ttlMillis() < 0 && request.op() != OpCode.CREATE_TTL;
    }

    /** Ten characters. After an overflow, the minus sign is one of them. */
    private static String suffix(int number) {
        String sign = number < 0 ? "-" : "";
        String digits = Long.toString(Math.abs((long) number));
        return sign + "0".repeat(Math.max(0, SUFFIX_PLACES - sign.length() - digits.length())) + digits;
    }

    private static @Nullable ZkErrorCode checkPlace(WriteContext context, String path, Znode parent) {
        if (ZnodePath.problem(path) != null) {
            return ZkErrorCode.BAD_ARGUMENTS;
        }
        if (context.find(path) != null) {
            return ZkErrorCode.NODE_EXISTS;
        }
        return EphemeralOwner.isSession(parent.ephemeralOwner()) ? ZkErrorCode.NO_CHILDREN_FOR_EPHEMERALS : null;
    }

    private static long owner(CreateMode mode, CreateRequest request, long session) {
        // As in ZooKeeper, only createContainer creates a container, whatever its flags are. A create with the flags of
        // a
        // container creates a persistent znode.
        if (request.op() == OpCode.CREATE_CONTAINER) {
            return EphemeralOwner.CONTAINER;
        }
        if (mode.isTtl()) {
            return EphemeralOwner.ofTtl(request.ttlMillis());
        }
        return mode.isEphemeral() ? session : EphemeralOwner.NONE;
    }
}
