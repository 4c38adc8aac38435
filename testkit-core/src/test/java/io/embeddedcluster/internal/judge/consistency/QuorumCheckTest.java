package io.embeddedcluster.internal.judge.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.judge.recording.QuorumRecorder;
import io.embeddedcluster.internal.judge.recording.Recording;
import io.embeddedcluster.internal.zookeeper.wire.CheckRequest;
import io.embeddedcluster.internal.zookeeper.wire.CreateMode;
import io.embeddedcluster.internal.zookeeper.wire.CreateRequest;
import io.embeddedcluster.internal.zookeeper.wire.DeleteRequest;
import io.embeddedcluster.internal.zookeeper.wire.EmptyRequest;
import io.embeddedcluster.internal.zookeeper.wire.JuteWriter;
import io.embeddedcluster.internal.zookeeper.wire.MultiRequest;
import io.embeddedcluster.internal.zookeeper.wire.MultiResult;
import io.embeddedcluster.internal.zookeeper.wire.OpCode;
import io.embeddedcluster.internal.zookeeper.wire.PathWatchRequest;
import io.embeddedcluster.internal.zookeeper.wire.ReplyHeader;
import io.embeddedcluster.internal.zookeeper.wire.RequestHeader;
import io.embeddedcluster.internal.zookeeper.wire.ZkErrorCode;
import io.embeddedcluster.internal.zookeeper.wire.ZkRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The smallest history for each finding, and its near misses. The histories come from frames, as in a quorum node. */
class QuorumCheckTest {

    private static final DeleteRequest DELETE = new DeleteRequest("/locks/a", -1);

    private final Recording recording = new Recording(() -> 0);
    private final Connection writer = new Connection(0xa, "quorum-1", 0);
    private final Connection reader = new Connection(0xb, "quorum-2", 0);

    @BeforeEach
    void start() {
        recording.start();
    }

    @AfterEach
    void close() {
        recording.close();
    }

    private List<Finding> findings() {
        return QuorumCheck.of(recording.operations(), List.of());
    }

    @Test
    void aReadWithoutAnAcknowledgedWriteIsStale() {
        writer.ask(DELETE).applied(7).answer(7);
        reader.askChildren("/locks").answerChildren(6);

        assertThat(findings()).singleElement().satisfies(finding -> {
            assertThat(finding)
                    .hasToString("stale-read: session 0xb read the children of /locks at 0 ms without the delete of"
                            + " /locks/a that was acknowledged to session 0xa at 0 ms: quorum-2 was at zxid 0x6, and"
                            + " the write has zxid 0x7");
            assertThat(finding.status()).isEqualTo(Finding.Status.ALLOWED);
            assertThat(finding.client()).isEqualTo("0xb");
        });
    }

    @Test
    void aReadThatBeganBeforeTheAcknowledgementIsNotStale() {
        writer.ask(DELETE).applied(7);
        reader.askChildren("/locks");
        writer.answer(7);
        reader.answerChildren(6);

        assertThat(findings()).isEmpty();
    }

    @Test
    void aLaterZxidInTheAcknowledgementDoesNotMakeAReadStale() {
        writer.ask(DELETE).applied(7).answer(9);
        reader.askChildren("/locks").answerChildren(7);

        assertThat(findings()).isEmpty();
    }

    @Test
    void anOldServerIsNotStaleForOtherZnodes() {
        writer.ask(DELETE).applied(7).answer(7);
        reader.askChildren("/").answerChildren(6);

        assertThat(findings()).isEmpty();
    }

    @Test
    void aWriteThatFailedOrHasNoAnswerDoesNotCount() {
        writer.ask(DELETE).applied(7).answer(7, ZkErrorCode.NOT_EMPTY, out -> {});
        writer.ask(DELETE).applied(8);
        reader.askChildren("/locks").answerChildren(6);

        assertThat(findings()).isEmpty();
    }

    @Test
    void aMultiChangesTheZnodesThatItCreatesButNotTheZnodesThatItChecks() {
        CreateRequest create = new CreateRequest(
                OpCode.CREATE, "/job-", null, List.of(), CreateMode.PERSISTENT_SEQUENTIAL.flags(), -1);
        List<MultiResult> results = List.of(
                new MultiResult(OpCode.CHECK, ZkErrorCode.OK, null, null),
                new MultiResult(OpCode.CREATE, ZkErrorCode.OK, "/job-1", null));
        writer.ask(new MultiRequest(OpCode.MULTI, List.of(new CheckRequest("/owner", 0), create)))
                .applied(7)
                .answer(7, ZkErrorCode.OK, out -> MultiResult.writeAll(results, out));
        for (String path : List.of("/owner", "/job-", "/job-1")) {
            reader.ask(new PathWatchRequest(OpCode.EXISTS, path, false)).answer(6, ZkErrorCode.NO_NODE, out -> {});
        }

        assertThat(findings()).extracting(Finding::subject).containsExactly("/job-1");
    }

    @Test
    void aWriteAfterTheZxidsHaveBegunAgainIsTheNewestWrite() {
        writer.ask(DELETE).applied(7).answer(7);
        new Connection(0xc, "quorum-1", 0).ask(DELETE).applied(3).answer(3);
        reader.askChildren("/locks").answerChildren(3);

        assertThat(findings()).isEmpty();
    }

    @Test
    void aZxidMustNotGoBackOnAConnection() {
        reader.askChildren("/").answerChildren(7);
        reader.askChildren("/").answerChildren(7);
        assertThat(findings()).isEmpty();

        reader.askChildren("/").answerChildren(6);
        assertThat(findings()).singleElement().satisfies(finding -> {
            assertThat(finding)
                    .hasToString("zxid-went-back: session 0xb had seen zxid 0x7, but quorum-2 answered its"
                            + " get-children of / at 0 ms with zxid 0x6");
            assertThat(finding.status()).isEqualTo(Finding.Status.BROKEN);
        });
    }

    @Test
    void aZxidMustNotGoBackBehindTheConnectRequest() {
        new Connection(0xb, "quorum-3", 7).askChildren("/").answerChildren(6);

        assertThat(findings()).extracting(Finding::name).containsExactly("zxid-went-back");
    }

    @Test
    void aReplyThatTheClientHasNotGotDoesNotCount() {
        reader.askChildren("/").answerChildren(7);
        new Connection(0xb, "quorum-3", 6).askChildren("/").answerChildren(6);

        assertThat(findings()).isEmpty();
    }

    @Test
    void malformedRequestsAndRepliesWithoutAZxidShowNothing() {
        reader.askChildren("/").answerChildren(7);
        reader.recorder.requested(0xb, ByteBuffer.allocate(3));
        JuteWriter noBody = new JuteWriter();
        new RequestHeader(reader.xid, OpCode.GET_DATA.code()).write(noBody);
        reader.recorder.requested(0xb, noBody.toBuffer());
        reader.answer(-1, ZkErrorCode.MARSHALLING_ERROR, out -> {});

        assertThat(recording.operations())
                .extracting(operation -> operation.view().outcome())
                .containsExactly(Outcome.OK, Outcome.FAIL);
        assertThat(findings()).isEmpty();
    }

    @Test
    void aPingIsNoOperation() {
        reader.ask(new EmptyRequest(OpCode.PING));

        assertThat(recording.operations()).isEmpty();
    }

    /** A connection with one request at a time. */
    private final class Connection {

        private final long session;
        private final QuorumRecorder recorder;
        private int xid;

        Connection(long session, String node, long seenZxid) {
            this.session = session;
            this.recorder = new QuorumRecorder(recording, node);
            recorder.connected(seenZxid);
        }

        Connection ask(ZkRequest request) {
            JuteWriter out = new JuteWriter();
            new RequestHeader(++xid, request.op().code()).write(out);
            request.write(out);
            recorder.requested(session, out.toBuffer());
            return this;
        }

        Connection askChildren(String path) {
            return ask(new PathWatchRequest(OpCode.GET_CHILDREN, path, false));
        }

        Connection applied(long zxid) {
            recorder.applied(xid, zxid);
            return this;
        }

        void answerChildren(long zxid) {
            answer(zxid, ZkErrorCode.OK, out -> out.writeStrings(List.of("a")));
        }

        void answer(long zxid) {
            answer(zxid, ZkErrorCode.OK, out -> {});
        }

        void answer(long zxid, ZkErrorCode error, Consumer<JuteWriter> body) {
            JuteWriter out = new JuteWriter();
            new ReplyHeader(xid, zxid, error.code()).write(out);
            body.accept(out);
            recorder.replied(out.toFrame());
        }
    }
}
