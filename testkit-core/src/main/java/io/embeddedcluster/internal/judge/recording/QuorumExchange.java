package io.embeddedcluster.internal.judge.recording;

import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.history.Excerpt;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.QuorumOperation;
import io.embeddedcluster.internal.judge.operation.QuorumPosition;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.zookeeper.wire.JuteFormatException;
import io.embeddedcluster.internal.zookeeper.wire.JuteReader;
import io.embeddedcluster.internal.zookeeper.wire.MultiResult;
import io.embeddedcluster.internal.zookeeper.wire.OpCode;
import io.embeddedcluster.internal.zookeeper.wire.ReplyHeader;
import io.embeddedcluster.internal.zookeeper.wire.Stat;
import io.embeddedcluster.internal.zookeeper.wire.ZkErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Makes the operation for one request of a ZooKeeper client, first without its reply and then with it. */
final class QuorumExchange {

    private final Call call;
    private final int xid;
    private final ZnodeRequest request;
    private long appliedZxid = QuorumPosition.NO_ZXID;

    QuorumExchange(Call call, int xid, OpCode op, JuteReader body) {
        this.call = call;
        this.xid = xid;
        this.request = ZnodeRequest.read(op, body);
    }

    int xid() {
        return xid;
    }

    /** The header of the reply can have a later zxid than the write itself. */
    void applied(long zxid) {
        appliedZxid = zxid;
    }

    QuorumOperation unanswered() {
        return new QuorumOperation(
                call, request.function(), request.shownPath(), request.detail(), Outcome.INFO, QuorumPosition.UNKNOWN);
    }

    QuorumOperation answered(long micros, long seenZxid, ReplyHeader header, JuteReader body) {
        Result result = result(ZkErrorCode.of(header.err()), body);
        long replyZxid = Math.max(header.zxid(), QuorumPosition.NO_ZXID);
        QuorumPosition position = result.changed().isEmpty()
                ? new QuorumPosition(seenZxid, replyZxid, QuorumPosition.NO_ZXID, partsRead(result.error()))
                : new QuorumPosition(seenZxid, replyZxid, appliedZxid, result.changed());
        long zxid = position.isWrite() ? appliedZxid : replyZxid;
        List<String> facts = new ArrayList<>(List.of(
                result.error().isOk() ? "" : "error=" + result.error(),
                request.detail(),
                result.detail(),
                zxid == QuorumPosition.NO_ZXID ? "" : "zxid=0x" + Long.toHexString(zxid)));
        facts.removeIf(String::isEmpty);
        return new QuorumOperation(
                call.answered(micros, ErrorCode.NONE.code()),
                request.function(),
                request.shownPath(),
                String.join(" ", facts),
                outcome(result.error()),
                position);
    }

    private List<String> partsRead(ZkErrorCode error) {
        return error.isOk() || error == ZkErrorCode.NO_NODE ? request.partsRead() : List.of();
    }

    /** For {@code exists}, a missing znode is a result like any other. */
    private Outcome outcome(ZkErrorCode error) {
        if (error.isOk() || (error == ZkErrorCode.NO_NODE && request.op() == OpCode.EXISTS)) {
            return Outcome.OK;
        }
        return error.isDefinite() ? Outcome.FAIL : Outcome.INFO;
    }

    /** If a client uses one xid for several requests, the body can belong to another request. */
    private Result result(ZkErrorCode error, JuteReader body) {
        try {
            return error.isOk() ? success(body) : new Result(error, "", List.of());
        } catch (JuteFormatException ofAnotherRequest) {
            return done("", List.of());
        }
    }

    private Result success(JuteReader body) {
        return switch (request.op()) {
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL -> {
                String created = body.readString("path");
                yield done("created=" + Excerpt.of(created), request.partsChanged(created));
            }
            case DELETE -> done("", request.partsChanged(request.path()));
            case SET_DATA -> done(version(body), request.partsChanged(request.path()));
            case EXISTS -> done(version(body), List.of());
            case GET_DATA ->
                done(ZnodeRequest.data(request.path(), body.readBuffer("data")) + " " + version(body), List.of());
            case GET_CHILDREN, GET_CHILDREN2 -> done("children=" + body.readInt("count"), List.of());
            case MULTI -> multi(MultiResult.readAll(body));
            default -> done("", List.of());
        };
    }

    private static String version(JuteReader body) {
        return "version=" + Stat.read(body).version();
    }

    /** The header of a failed multi has no error. The first error among its results is the reason. */
    private Result multi(List<MultiResult> results) {
        List<String> changed = new ArrayList<>();
        for (int i = 0; i < Math.min(results.size(), request.steps().size()); i++) {
            MultiResult result = results.get(i);
            if (!result.error().isOk()) {
                return new Result(result.error(), "", List.of());
            }
            ZnodeRequest step = request.steps().get(i);
            changed.addAll(step.partsChanged(Objects.requireNonNullElse(result.path(), step.path())));
        }
        return done("", changed);
    }

    private static Result done(String detail, List<String> changed) {
        return new Result(ZkErrorCode.OK, detail, changed);
    }

    /** The contents of a reply. */
    private record Result(ZkErrorCode error, String detail, List<String> changed) {}
}
