package io.embeddedcluster.internal.judge.recording;

import io.embeddedcluster.internal.history.Excerpt;
import io.embeddedcluster.internal.judge.operation.QuorumPosition;
import io.embeddedcluster.internal.text.Secrets;
import io.embeddedcluster.internal.zookeeper.wire.AddWatchRequest;
import io.embeddedcluster.internal.zookeeper.wire.CheckRequest;
import io.embeddedcluster.internal.zookeeper.wire.CreateMode;
import io.embeddedcluster.internal.zookeeper.wire.CreateRequest;
import io.embeddedcluster.internal.zookeeper.wire.DeleteRequest;
import io.embeddedcluster.internal.zookeeper.wire.JuteFormatException;
import io.embeddedcluster.internal.zookeeper.wire.JuteReader;
import io.embeddedcluster.internal.zookeeper.wire.MultiRequest;
import io.embeddedcluster.internal.zookeeper.wire.OpCode;
import io.embeddedcluster.internal.zookeeper.wire.PathRequest;
import io.embeddedcluster.internal.zookeeper.wire.PathWatchRequest;
import io.embeddedcluster.internal.zookeeper.wire.SetAclRequest;
import io.embeddedcluster.internal.zookeeper.wire.SetDataRequest;
import io.embeddedcluster.internal.zookeeper.wire.WatchTypeRequest;
import io.embeddedcluster.internal.zookeeper.wire.ZkRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a ZooKeeper request that a history keeps. The history keeps nothing of logins and ACLs, because they contain passwords and their digests.
 *
 * @param path the first znode that the request names; may be empty
 * @param steps the requests inside a multi
 */
record ZnodeRequest(OpCode op, String path, String detail, List<ZnodeRequest> steps) {

    private static final int ANY_VERSION = -1;

    /** The server refuses a malformed body, so the history keeps only the operation. */
    static ZnodeRequest read(OpCode op, JuteReader body) {
        try {
            return of(op, ZkRequest.read(op, body));
        } catch (JuteFormatException malformed) {
            return of(op, null);
        }
    }

    /** The package of the requests knows nothing of histories, so they have no method for this. */
    private static ZnodeRequest of(OpCode op, @Nullable ZkRequest request) {
        return switch (request) {
            case CreateRequest create ->
                single(
                        op,
                        create.path(),
                        "mode=" + CreateMode.of(create.flags()) + " " + data(create.path(), create.data()));
            case SetDataRequest set ->
                single(op, set.path(), data(set.path(), set.data()) + " " + condition(set.version()));
            case DeleteRequest delete -> single(op, delete.path(), condition(delete.version()));
            case CheckRequest check -> single(op, check.path(), condition(check.version()));
            case SetAclRequest set -> single(op, set.path(), condition(set.version()));
            case PathWatchRequest read -> single(op, read.path(), read.watch() ? "watch=true" : "");
            case PathRequest plain -> single(op, plain.path(), "");
            case AddWatchRequest watch -> single(op, watch.path(), "");
            case WatchTypeRequest watch -> single(op, watch.path(), "");
            case MultiRequest multi ->
                multi(
                        op,
                        multi.operations().stream()
                                .map(step -> of(step.op(), step))
                                .toList());
            case null, default -> single(op, "", "");
        };
    }

    private static ZnodeRequest single(OpCode op, String path, String detail) {
        return new ZnodeRequest(op, path, detail.strip(), List.of());
    }

    private static ZnodeRequest multi(OpCode op, List<ZnodeRequest> steps) {
        String all = steps.stream()
                .map(step -> step.function() + ":" + step.shownPath())
                .collect(Collectors.joining(","));
        return new ZnodeRequest(op, steps.isEmpty() ? "" : steps.get(0).path(), "steps=" + Excerpt.of(all), steps);
    }

    private static String condition(int version) {
        return version == ANY_VERSION ? "" : "ifVersion=" + version;
    }

    static String data(String path, byte @Nullable [] bytes) {
        return "data="
                + (bytes == null
                        ? "null"
                        : Secrets.isName(path) ? Secrets.HIDDEN : Excerpt.quoted(ByteBuffer.wrap(bytes)));
    }

    /** {@return the name of the operation, such as {@code get-data}; the variants of an operation have one name} */
    String function() {
        return switch (op) {
            case CREATE2, CREATE_CONTAINER, CREATE_TTL -> "create";
            case GET_CHILDREN2 -> "get-children";
            case SET_WATCHES2 -> "set-watches";
            default -> op.name().toLowerCase(Locale.ROOT).replace('_', '-');
        };
    }

    String shownPath() {
        return Excerpt.of(path);
    }

    /** {@return the parts of the tree that the reply shows} */
    List<String> partsRead() {
        return switch (op) {
            case EXISTS, GET_DATA -> List.of(QuorumPosition.dataOf(path));
            case GET_CHILDREN, GET_CHILDREN2 -> List.of(QuorumPosition.childrenOf(path));
            case MULTI_READ ->
                steps.stream().flatMap(step -> step.partsRead().stream()).toList();
            default -> List.of();
        };
    }

    /**
     * Returns the parts of the tree that this request changes if it succeeds.
     *
     * @param znode the path; for a sequential znode, with its number
     */
    List<String> partsChanged(String znode) {
        return switch (op) {
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, DELETE ->
                List.of(
                        QuorumPosition.dataOf(znode),
                        QuorumPosition.childrenOf(znode),
                        QuorumPosition.childrenOf(parentOf(znode)));
            case SET_DATA -> List.of(QuorumPosition.dataOf(znode));
            default -> List.of();
        };
    }

    private static String parentOf(String znode) {
        int end = znode.lastIndexOf('/');
        return end > 0 ? znode.substring(0, end) : "/";
    }
}
