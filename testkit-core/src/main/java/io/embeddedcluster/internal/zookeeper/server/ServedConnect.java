package io.embeddedcluster.internal.zookeeper.server;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.InstalledRules;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.zookeeper.wire.ConnectRequest;
import io.embeddedcluster.internal.zookeeper.wire.ConnectResponse;
import io.embeddedcluster.internal.zookeeper.wire.JuteWriter;
import io.embeddedcluster.internal.zookeeper.wire.ZkErrorCode;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/**
 * Serves one connect request. The rules of the {@code Edge} may disturb the request or its answer. {@link Handshake} decides whether the
 * client gets a session.
 */
final class ServedConnect implements ConnectOutcome.Actions {

    private final Host host;
    private final Handshake handshake;
    private final ClientConnection client;
    private final ConnectRequest request;

    ServedConnect(Host host, Handshake handshake, ClientConnection client, ConnectRequest request) {
        this.host = host;
        this.handshake = handshake;
        this.client = client;
        this.request = request;
    }

    /** Asks the rules of the edge. If they let the request pass, the handshake decides. */
    void start() {
        InstalledRules rules = host.edge().rules();
        if (rules == null) {
            decide();
        } else {
            new Step(this::decide).admit(edgeRequest());
        }
    }

    private EdgeRequest edgeRequest() {
        return new EdgeRequest(
                "CONNECT", client.peer(), "", request.sessionId(), Collections.emptySortedSet(), client.isInternal());
    }

    private void decide() {
        handshake.decide(client, request, this::answer);
    }

    private void answer(ConnectOutcome outcome) {
        InstalledRules rules = host.edge().rules();
        if (rules == null) {
            outcome.carryOut(this);
        } else {
            new Step(() -> outcome.carryOut(this)).release(edgeRequest());
        }
    }

    @Override
    public void accept(long session, int timeoutMillis) {
        send(new ConnectResponse(0, timeoutMillis, session, handshake.passwordOf(session), readOnly()));
        client.serve(session, timeoutMillis);
        client.reading(true);
    }

    @Override
    public void refuseSession(String reason) {
        byte[] noPassword = new byte[ConnectRequest.PASSWORD_BYTES];
        send(new ConnectResponse(0, 0, 0, noPassword, readOnly()));
        client.close(reason);
    }

    @Override
    public void refuseNewSession() {
        client.reading(false);
        client.sendHeader(0, handshake.lastZxid(), ZkErrorCode.NOT_READ_ONLY);
    }

    @Override
    public void close(String reason) {
        client.close(reason);
    }

    /** Clients of old versions do not send this field, and get none. */
    private @Nullable Boolean readOnly() {
        return request.readOnly() == null ? null : (Boolean) handshake.isReadOnly();
    }

    private void send(ConnectResponse response) {
        JuteWriter out = new JuteWriter();
        response.write(out);
        client.send(out.toFrame());
    }

    /** The request or its answer at the edge. */
    private final class Step extends ClientPassage {

        private final Runnable step;

        Step(Runnable step) {
            super(host, ServedConnect.this.client);
            this.step = step;
        }

        @Override
        protected void pass() {
            step.run();
        }

        /** After a drop, the connection stays in its handshake until the client was silent for too long. */
        @Override
        protected void stop(boolean isForEver) {
            if (!isForEver) {
                client.reading(false);
            }
        }

        @Override
        void resume() {
            pass();
        }

        /** A client without a session creates two. The first one expires. */
        @Override
        protected void passTwice() {
            handshake.decide(client, request, firstOutcome -> pass());
        }

        @Override
        protected void refuse(String name) {
            ZkErrorCode error = ZkErrorCode.valueOf(name);
            if (error == ZkErrorCode.SESSION_EXPIRED) {
                refuseSession("a rule answers with SESSION_EXPIRED");
            } else {
                client.close("a rule answers a connect request with " + error
                        + " (expected: SESSION_EXPIRED, because the protocol has no other error here)");
            }
        }
    }
}
