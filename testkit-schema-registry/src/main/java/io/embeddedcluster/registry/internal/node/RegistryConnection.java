package io.embeddedcluster.registry.internal.node;

import io.embeddedcluster.fault.SchemaRegistryRequest;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.engine.kafka.Registry;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.host.live.http.HttpHead;
import io.embeddedcluster.internal.passage.Passage;
import io.embeddedcluster.internal.passage.WaitingBytes;
import io.embeddedcluster.registry.internal.api.Call;
import io.embeddedcluster.registry.internal.api.Response;
import io.embeddedcluster.registry.internal.bridge.RegistryException;
import io.embeddedcluster.registry.internal.bridge.RegistryException.Code;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.SortedSet;
import java.util.TreeSet;

/** The connection of one client. Its requests and their answers pass the edge one by one. */
final class RegistryConnection implements StreamHandler {

    static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";

    private static final int NOT_FOUND = 404;
    private static final int UNAUTHORIZED = 401;

    private final Host host;
    private final RegistryConfig config;
    private final RegistryNode node;
    private final Stream stream;
    private final WaitingBytes unread = new WaitingBytes();
    private IncomingRequest incoming = new IncomingRequest();
    private boolean isBusy;
    private Runnable whenGone = () -> {};

    RegistryConnection(Host host, RegistryConfig config, RegistryNode node, Stream stream) {
        this.host = host;
        this.config = config;
        this.node = node;
        this.stream = stream;
    }

    @Override
    public void onBytes(ByteBuffer bytes) {
        unread.add(bytes);
        advance();
    }

    @Override
    public void onWritable() {
        advance();
    }

    @Override
    public void onClosed(String reason) {
        whenGone.run();
    }

    private void advance() {
        if (!isBusy && stream.isOpen() && stream.isWritable() && unread.sizeBytes() > 0) {
            try {
                incoming.read(unread).ifPresentOrElse(this::begin, this::askForBody);
            } catch (RegistryException unreadable) {
                send(Response.of(unreadable), true, true);
            }
        }
        stream.reading(unread.sizeBytes() < IncomingRequest.MOST_BODY_BYTES);
    }

    private void askForBody() {
        if (incoming.takeNeedOfContinue()) {
            stream.send(StandardCharsets.US_ASCII.encode("HTTP/1.1 100 Continue\r\n\r\n"));
        }
    }

    private void begin(HttpHead head) {
        IncomingRequest complete = incoming;
        incoming = new IncomingRequest();
        isBusy = true;
        try {
            if (!config.admits(head.header("authorization"))) {
                throw new RegistryException(Code.UNAUTHORIZED, "Unauthorized");
            }
            new Arrival(head, node.routes().match(complete.decode(head))).begin();
        } catch (RegistryException refusal) {
            finish(head, Response.of(refusal));
        }
    }

    private void finish(HttpHead head, Response response) {
        if (!response.isOk() && response.status() != NOT_FOUND) {
            host.journal()
                    .record(
                            "registry-refused",
                            "request=" + head.method() + " " + head.target() + " answer="
                                    + RecordText.of(response.body()));
        }
        send(response, !head.method().equals("HEAD"), head.header("connection").equalsIgnoreCase("close"));
        isBusy = false;
        host.execute(this::advance);
    }

    /** @param isLast whether the connection ends; the answer must say so, or the JDK keeps the connection in its pool */
    private void send(Response response, boolean withBody, boolean isLast) {
        byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
        String head = "HTTP/1.1 " + response.status() + (response.isOk() ? " OK" : " Error") + "\r\nContent-Type: "
                + MEDIA_TYPE + "\r\nContent-Length: " + body.length
                + (isLast ? "\r\nConnection: close" : "")
                + (response.status() == UNAUTHORIZED ? "\r\nWWW-Authenticate: Basic realm=\"SchemaRegistry\"" : "")
                + "\r\n\r\n";
        stream.send(StandardCharsets.US_ASCII.encode(head), ByteBuffer.wrap(body, 0, withBody ? body.length : 0));
        if (isLast) {
            stream.close();
        }
    }

    /** A request or its answer at the edge. */
    private abstract class Step extends Passage {

        final HttpHead head;

        Step(HttpHead head) {
            super(host);
            this.head = head;
        }

        @Override
        protected final void refuse(String errorCode) {
            finish(head, Response.error(Integer.parseInt(errorCode), "A fault of the testkit has refused the request"));
        }

        @Override
        protected final void reset() {
            stream.reset();
        }

        @Override
        protected final void close(String reason) {
            host.journal().record("connection-closed", "peer=" + stream.peer() + " reason=" + reason);
            stream.close();
        }

        @Override
        protected final void onDisconnect(Runnable task) {
            whenGone = task;
            if (!stream.isOpen()) {
                task.run();
            }
        }
    }

    private final class Arrival extends Step {

        private final Call call;
        private final EdgeRequest atEdge;

        Arrival(HttpHead head, Call call) {
            super(head);
            this.call = call;
            SortedSet<RequestSubject> subjects = new TreeSet<>();
            call.namedSubject().ifPresent(subject -> subjects.add(new RequestSubject("subject", subject)));
            atEdge = new EdgeRequest(Registry.api(call.kind()), stream.peer(), "", 0, subjects, false);
        }

        void begin() {
            admit(atEdge);
        }

        @Override
        protected void pass() {
            node.serve(
                    call,
                    response ->
                            new Departure(head, response).release(isUnknownId(response) ? atEdge.inVain() : atEdge));
        }

        private boolean isUnknownId(Response response) {
            return call.kind() == SchemaRegistryRequest.GET_SCHEMA && response.status() == NOT_FOUND;
        }

        @Override
        protected void passTwice() {
            node.serve(call, lost -> pass());
        }
    }

    private final class Departure extends Step {

        private final Response response;

        Departure(HttpHead head, Response response) {
            super(head);
            this.response = response;
        }

        @Override
        protected void pass() {
            finish(head, response);
        }
    }
}
