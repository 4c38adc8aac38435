package io.embeddedcluster.internal.zookeeper.server;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.InstalledRules;
import io.embeddedcluster.internal.zookeeper.handler.AuthId;
import io.embeddedcluster.internal.zookeeper.handler.ReadContext;
import io.embeddedcluster.internal.zookeeper.handler.Reply;
import io.embeddedcluster.internal.zookeeper.handler.WriteResult;
import io.embeddedcluster.internal.zookeeper.replicated.Command;
import io.embeddedcluster.internal.zookeeper.replicated.CommandForwarder;
import io.embeddedcluster.internal.zookeeper.session.LocalSessions;
import io.embeddedcluster.internal.zookeeper.wire.JuteFormatException;
import io.embeddedcluster.internal.zookeeper.wire.JuteReader;
import io.embeddedcluster.internal.zookeeper.wire.OpCode;
import io.embeddedcluster.internal.zookeeper.wire.PathRequest;
import io.embeddedcluster.internal.zookeeper.wire.ReconfigRequest;
import io.embeddedcluster.internal.zookeeper.wire.SetWatchesRequest;
import io.embeddedcluster.internal.zookeeper.wire.ZkErrorCode;
import io.embeddedcluster.internal.zookeeper.wire.ZkRequest;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One operation of one client, from its frame to its place in the {@link RequestQueue}, in this order:
 *
 * <ol>
 *   <li>The rules of the edge decide what happens to the request.
 *   <li>A login is answered at once. A read waits in the queue and runs after all earlier requests have their replies, so that
 *       a session sees its requests done in order. A write goes to the leader at once, and its reply waits in the queue.
 *   <li>The rules decide what happens to the reply to a login. The queue asks them about all other replies.
 * </ol>
 *
 * <p>If a rule delays or drops an operation, the later operations of the same client wait too. The session does not expire
 * meanwhile, because the server still receives the client's requests.
 */
final class ServedOperation extends ClientPassage {

    /** The operations whose requests begin with the path of a znode. */
    private static final Set<OpCode> WITH_PATH = EnumSet.of(
            OpCode.CREATE,
            OpCode.CREATE2,
            OpCode.CREATE_CONTAINER,
            OpCode.CREATE_TTL,
            OpCode.DELETE,
            OpCode.EXISTS,
            OpCode.GET_DATA,
            OpCode.SET_DATA,
            OpCode.GET_ACL,
            OpCode.SET_ACL,
            OpCode.GET_CHILDREN,
            OpCode.GET_CHILDREN2,
            OpCode.SYNC,
            OpCode.ADD_WATCH,
            OpCode.CHECK_WATCHES,
            OpCode.REMOVE_WATCHES);

    private final ServerContext server;

    private final long session;
    private final int xid;
    private final OpCode op;
    private final JuteReader body;
    private final int bodyBytes;
    private String path = "";
    private boolean twice;

    ServedOperation(ServerContext server, ClientConnection client, long session, int xid, OpCode op, JuteReader body) {
        super(server.host(), client);
        this.server = server;

        this.session = session;
        this.xid = xid;
        this.op = op;
        this.body = body;
        this.bodyBytes = body.remaining();
    }

    /** Asks the rules of the edge, and serves the operation if they let it pass. */
    void start() {
        InstalledRules rules = server.host().edge().rules();
        if (rules == null) {
            pass();
        } else {
            admit(edgeRequest());
        }
    }

    private EdgeRequest edgeRequest() {
        path = readPath();
        return client.edgeRequest(op, path);
    }

    private String readPath() {
        try {
            return WITH_PATH.contains(op) ? new JuteReader(body.rest()).readString("path") : "";
        } catch (JuteFormatException malformed) {
            return ""; // serve() answers with an error
        }
    }

    // ---- verdicts of the rules

    @Override
    protected void pass() {
        if (ClientLogin.isLogin(op)) {
            logIn();
        } else if (server.service().isReadOnly() && !server.handlers().isRead(op)) {
            refuseWrite();
        } else {
            serve();
        }
    }

    @Override
    protected void stop(boolean isForEver) {
        client.requests().holdBack();
    }

    @Override
    void resume() {
        client.requests().goOn(this::pass);
    }

    @Override
    protected void passTwice() {
        twice = true;
        pass();
    }

    @Override
    protected void refuse(String name) {
        ZkErrorCode error = ZkErrorCode.valueOf(name);
        if (ClientLogin.isLogin(op)) {
            client.sendHeader(xid, 0, error);
        } else {
            client.requests().add(PendingReply.fromTree(xid, op, startedMillis(), () -> Reply.failed(error)));
        }
    }

    // ---- reads and writes

    private void serve() {
        try {
            if (server.handlers().isRead(op)) {
                read(request());
            } else {
                write(command());
            }
        } catch (JuteFormatException malformed) {
            refuseMalformed(malformed);
        }
    }

    private void read(ZkRequest request) {
        if (isKnownToHaveMoved()) {
            answerFromLog(answer -> answer.accept(WriteResult.failed(ZkErrorCode.SESSION_MOVED)));
            return;
        }
        if (request instanceof SetWatchesRequest restored && !server.watches().canRestore(restored, client)) {
            // A client ignores an error in this reply, and would wait for events that never come.
            client.close("too many watches for the heap");
            return;
        }
        // observed: 3.9.6 ignores identities that the client proves before the read is done
        ReadContext context = new ReadContext(
                server.handlers().rules(),
                server.state().tree(),
                server.watches(),
                client,
                session,
                client.login().ids());
        answerBy(() -> server.handlers().read(context, request));
    }

    /** As in ZooKeeper, the leader checks the session of each request. A follower still answers reads of a moved session. */
    private boolean isKnownToHaveMoved() {
        CommandForwarder forwarder = server.service().forwarder();
        return forwarder != null
                && forwarder.leader().equals(server.host().name())
                && server.state().refusal(session, forwarder.id()) == ZkErrorCode.SESSION_MOVED;
    }

    private void write(Command command) {
        answerFromLog(answer -> server.service().submit(client, command, answer));
    }

    private Command command() {
        List<AuthId> ids = client.login().ids();
        return switch (op) {
            case CLOSE_SESSION -> new Command.CloseSession(session);
            case SYNC -> new Command.Sync(session, PathRequest.read(op, body).path());
            case RECONFIG -> new Command.Reconfigure(session, ids, ReconfigRequest.read(body));
            default -> {
                ZkRequest request = request();
                yield !client.isInternal()
                                && server.treeLimit()
                                        .refuses(request, server.state().tree())
                        ? new Command.Refuse(session, ZkErrorCode.QUOTA_EXCEEDED)
                        : new Command.Write(session, ids, request);
            }
        };
    }

    private ZkRequest request() {
        return Objects.requireNonNull(ZkRequest.read(op, body));
    }

    /** Answers a write in read-only mode. As in ZooKeeper, the body is not read, and a local session can still be closed. */
    private void refuseWrite() {
        LocalSessions sessions = server.service().localSessions();
        if (op == OpCode.CLOSE_SESSION && sessions != null) {
            sessions.close(session);
            answerBy(Reply::done);
        } else {
            answerBy(() -> Reply.failed(ZkErrorCode.NOT_READ_ONLY));
        }
    }

    // Reference zookeeper#stricter-or-more-robust: the path null in delete, sync or addWatch | succeeds |
    // MARSHALLING_ERROR
    // Reference zookeeper#stricter-or-more-robust: a malformed write or `reconfig` at a follower | the ensemble commits
    // nothing more | MARSHALLING_ERROR
    /** Answers a request with a malformed body. As in ZooKeeper, a malformed multi still takes a zxid. */
    private void refuseMalformed(JuteFormatException malformed) {
        server.host()
                .journal()
                .record("malformed-request", client.describe() + " " + op + ": " + malformed.getMessage());
        if (op == OpCode.MULTI) {
            write(new Command.Refuse(session, ZkErrorCode.MARSHALLING_ERROR));
        } else {
            answerBy(() -> Reply.failed(ZkErrorCode.MARSHALLING_ERROR));
        }
    }

    /** Adds the operation to the queue. {@code read} runs when all earlier requests have their replies. */
    private void answerBy(Supplier<Reply> read) {
        Supplier<Reply> delivered = !twice
                ? read
                : () -> {
                    Reply unusedFirst = read.get();
                    return read.get();
                };
        client.requests()
                .add(PendingReply.fromTree(xid, op, startedMillis(), delivered).about(path));
    }

    /** Adds the operation to the queue. {@code submit} puts it into the log, and passes its result to the consumer. */
    private void answerFromLog(Consumer<Consumer<WriteResult>> submit) {
        PendingReply pending = PendingReply.fromLog(xid, op, startedMillis()).about(path);
        client.writing(bodyBytes);
        client.requests().add(pending);
        if (twice) {
            submit.accept(firstResult -> {});
        }
        submit.accept(result -> {
            client.observer().applied(xid, server.state().lastZxid());
            client.writing(-bodyBytes);
            pending.written(result);
            client.requests().answer();
        });
    }

    private long startedMillis() {
        return server.host().clock().millis();
    }

    // ---- logins

    private void logIn() {
        Supplier<LoginAnswer> step = client.login().step(xid, op, body);
        if (twice) {
            LoginAnswer unusedFirst = step.get();
        }
        LoginAnswer answer = step.get();
        InstalledRules rules = server.host().edge().rules();
        if (rules == null) {
            client.sendLoginAnswer(answer);
        } else {
            new ReadyLoginAnswer(answer).release(edgeRequest());
        }
    }

    /** The reply to a login at the edge. */
    private final class ReadyLoginAnswer extends ClientPassage {

        private final LoginAnswer answer;

        ReadyLoginAnswer(LoginAnswer answer) {
            super(server.host(), ServedOperation.this.client);
            this.answer = answer;
        }

        @Override
        protected void pass() {
            client.sendLoginAnswer(answer);
        }

        @Override
        protected void stop(boolean isForEver) {
            client.requests().holdBack();
        }

        @Override
        void resume() {
            client.requests().goOn(this::pass);
        }

        @Override
        protected void refuse(String name) {
            client.sendHeader(xid, 0, ZkErrorCode.valueOf(name));
        }
    }
}
