package io.embeddedcluster.internal.kafka.server;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.InstalledRules;
import io.embeddedcluster.internal.edge.RequestPart;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.acl.Caller;
import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.login.ClientLogin;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.quota.RequestMeter;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.Part;
import io.embeddedcluster.internal.kafka.wire.RequestFrame;
import io.embeddedcluster.internal.kafka.wire.ResponseFrame;
import io.embeddedcluster.internal.kafka.wire.StringTooLongException;
import io.embeddedcluster.internal.kafka.wire.Throttled;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One request of a client or of another broker. Its handler reads the body and responds once, now or later.
 *
 * <p>If the handler throws, in {@link RequestHandler#handle} or in a part that runs {@link #later}, the request {@linkplain #fail
 * fails}: the client gets UNKNOWN_SERVER_ERROR, as from Kafka, and the exception is reported as a defect. A response with a string that
 * is too long for the protocol is no defect, because a client can ask for such a response.
 *
 * @param <Q> the request's message
 * @param <R> the response's message
 */
public final class Request<Q extends WireMessage, R extends WireMessage> {

    /** Clients of brokers have no session at the edge. */
    private static final long NO_SESSION = 0;

    private final RequestDispatcher dispatcher;
    private final RequestHandler<Q, R> handler;
    private final RequestFrame frame;
    private final RequestContext context;
    private final PendingResponse pending;
    private Q body;
    private @Nullable PartlyRefused<Q, R> partlyRefused;
    private Exchange exchange = Exchange.NONE;
    private @Nullable EdgeRequest atEdge;
    private @Nullable Rights rights;
    private RequestMeter meter = RequestMeter.NONE;
    private Duration throttle = Duration.ZERO;
    private boolean isEnded;
    private boolean hasFailed;

    Request(
            RequestDispatcher dispatcher,
            RequestHandler<Q, R> handler,
            RequestFrame frame,
            RequestContext context,
            Q body,
            PendingResponse pending) {
        this.dispatcher = dispatcher;
        this.handler = handler;
        this.frame = frame;
        this.context = context;
        this.body = body;
        this.pending = pending;
    }

    /** Returns the same request, to be served another time. */
    Request<Q, R> copy() {
        Request<Q, R> copy = new Request<>(dispatcher, handler, frame, context, body, pending);
        copy.exchange = exchange;
        copy.partlyRefused = partlyRefused;
        return copy;
    }

    /** Shows this request to an observer, unless another broker has sent it. */
    void showTo(ExchangeObserver observer) {
        if (!context.isInternal()) {
            exchange = observer.begin(context, body);
        }
    }

    /** {@return the receiver of facts about this request that its response does not show} */
    public Exchange exchange() {
        return exchange;
    }

    /** {@return the request as rules of the edge see it} */
    EdgeRequest atEdge() {
        EdgeRequest known = atEdge;
        if (known == null) {
            known = new EdgeRequest(
                    frame.api().name(),
                    context.peer(),
                    context.clientId(),
                    NO_SESSION,
                    dispatcher.subjects(handler, body),
                    context.isInternal(),
                    MemberIds.of(body),
                    false);
            if (!context.isInternal()) {
                known = known.madeOf(dispatcher.partNames().named(parts()));
            }
            atEdge = known;
        }
        return known;
    }

    private List<Part> parts() {
        return RequestParts.of(body, handler.inSession(body));
    }

    /** Keeps a part of this request from the handler, and gives it an error that a rule of the edge has chosen. */
    void refusePart(RequestPart part, ErrorCode error) {
        if (partlyRefused == null) {
            partlyRefused = new PartlyRefused<>(handler, frame, parts(), dispatcher.partNames());
        }
        partlyRefused.refuse(part, error);
    }

    /** Sets the throttle time that the response contains. */
    void throttle(Duration time) {
        throttle = time;
    }

    /** Lets the handler serve this request. */
    void serve() {
        guarded(() -> {
            if (partlyRefused != null) {
                Optional<R> response = partlyRefused.responseWithoutBroker();
                if (response.isPresent()) {
                    pending.send(encode(response.get()));
                    return;
                }
                body = partlyRefused.rest();
            }
            ErrorCode refusal = handler.authorize(this);
            if (refusal == ErrorCode.NONE) {
                handler.handle(this);
            } else {
                refuse(refusal);
            }
        });
    }

    /** {@return the client that sent the request} */
    public RequestContext context() {
        return context;
    }

    /** {@return the name of the listener that the request came over; the response names the ports of this listener} */
    public String listener() {
        return pending.connection().listener();
    }

    /** {@return the login of the client on this connection} */
    public ClientLogin login() {
        return pending.connection().login();
    }

    /** {@return what the sender may do} */
    public Rights rights() {
        Rights known = rights;
        if (known == null) {
            known = dispatcher.rightsOf(this);
            rights = known;
        }
        return known;
    }

    /** {@return the meter of the sender's quotas; a quota that is set while the request waits counts for its response} */
    public RequestMeter meter() {
        if (meter == RequestMeter.NONE) {
            meter = dispatcher.meterOf(this);
        }
        return meter;
    }

    /** {@return the length of the request's header and body} */
    public int sizeBytes() {
        return frame.sizeBytes();
    }

    /** Remembers the client library that the client has named. The contexts of its next requests contain this library. */
    public void setClientSoftware(ClientSoftware software) {
        pending.connection().setClientSoftware(software);
    }

    ApiKey api() {
        return frame.api();
    }

    /** {@return the version of request and response} */
    public short version() {
        return frame.version();
    }

    /** {@return the request's message} */
    public Q body() {
        return body;
    }

    /** {@return the client that has sent this request, or for which a broker has forwarded it; empty for a broker's own request} */
    Optional<Caller> caller() {
        return context.isInternal()
                ? ForwardedClient.in(body, api()).map(ForwardedClient::caller)
                : Optional.of(new Caller(
                        login().user(), context.clientHost().substring(1), context.clientId(), api().name()));
    }

    /** {@return the version that the client has used, also if a broker has forwarded the request} */
    public short versionOfClient() {
        return context.isInternal()
                ? ForwardedClient.in(body, api()).map(ForwardedClient::version).orElse(version())
                : version();
    }

    /** {@return the version in which to forward this request} Only a flexible version has room for the name of the client. */
    public short forwardedVersion() {
        return (short) Math.max(version(), api().request().firstFlexibleVersion());
    }

    /** {@return the message for the controller, which names the client} */
    public Q forwardedBody() {
        new ForwardedClient(caller().orElseThrow(), version()).addTo(body);
        return body;
    }

    /** Sends the response of the controller. If the client has exceeded its quota there, it must pause here. */
    public void respondAsController(R response) {
        if (response instanceof Throttled throttled && throttled.throttleTimeMs() > 0) {
            obeyQuota(Duration.ofMillis(throttled.throttleTimeMs()));
        }
        respond(response);
    }

    /** Sends the response. */
    public void respond(R response) {
        meter().countRequest();
        end(() -> send(response));
    }

    /** Sends the response, and closes the connection. The reason goes into the journal. */
    public void respondLast(R response, String reason) {
        pending.beLast(reason);
        respond(response);
    }

    /** Refuses the whole request, and closes the connection. The reason goes into the journal. */
    void refuseLast(ErrorCode error, String reason) {
        pending.beLast(reason);
        refuse(error);
    }

    /**
     * Refuses the whole request. The response is the same as that of Kafka's own class for this request. If the client wants no response,
     * closes the connection.
     */
    public void refuse(ErrorCode error) {
        meter().countRequest();
        end(() -> sendRefusal(error));
    }

    /** Ends the request without a response. */
    public void respondNothing() {
        if (partlyRefused == null) {
            end(pending::sendNothing);
        } else {
            closeConnection("a rule refuses a part of " + frame.api() + ", but the client expects no response");
        }
    }

    /** Closes the connection instead of responding; the reason goes into the journal. */
    public void closeConnection(String reason) {
        end(() -> pending.close(reason));
    }

    private void end(Runnable response) {
        if (!hasFailed) {
            isEnded = true;
            if (meter.throttleMillis() > 0) {
                obeyQuota(Duration.ofMillis(meter.throttleMillis()));
            }
            response.run();
        }
    }

    /** KIP-219: the response leaves at once. The next request waits, even if the client ignores the throttle time. */
    private void obeyQuota(Duration time) {
        if (time.compareTo(throttle) > 0) {
            throttle = time;
        }
        if (!context.isInternal()) { // the connection of a broker carries the requests of other clients too
            pending.connection().mute(time);
        }
    }

    /** Returns a task that runs a later part of the handler. If the part throws, the request fails. */
    public Runnable later(Runnable part) {
        return () -> guarded(part);
    }

    /** Returns a callback that runs a later part of the handler. If the part throws, the request fails. */
    public <T> Consumer<T> later(Consumer<T> part) {
        return value -> guarded(() -> part.accept(value));
    }

    /**
     * Serves the parts of the request one by one, and responds when all parts have a result.
     *
     * @param parts the items of the request; if there are none, the response is sent at once
     * @param serve serves one part and passes its result to the callback once, now or later
     * @param response makes the response from all results, in the order in which they arrived
     */
    public <P, T> void respondToEach(List<P> parts, BiConsumer<P, Consumer<T>> serve, Function<List<T>, R> response) {
        List<T> results = new ArrayList<>();
        if (parts.isEmpty()) {
            respond(response.apply(results));
        }
        for (P part : parts) {
            serve.accept(part, later(result -> {
                results.add(result);
                if (results.size() == parts.size()) {
                    respond(response.apply(results));
                }
            }));
        }
    }

    /**
     * Reports an exception of the handler as a defect. If the request has no response yet, answers UNKNOWN_SERVER_ERROR and ignores
     * later responses.
     */
    public void fail(Throwable problem) {
        reportDefect(problem);
        if (!isEnded) {
            isEnded = true;
            hasFailed = true;
            sendRefusal(ErrorCode.UNKNOWN_SERVER_ERROR);
        }
    }

    private void guarded(Runnable part) {
        try {
            part.run();
        } catch (Throwable problem) {
            fail(problem);
        }
    }

    /** Runs the task if the client disconnects before it has the response. */
    public void onAbandoned(Runnable task) {
        pending.onAbandoned(task);
    }

    /** Runs the task after the connection of this request has ended, in place of the task of an earlier request. */
    public void onDisconnected(Runnable task) {
        pending.connection().onDisconnected(task);
    }

    /**
     * Runs the task if the client sends its next request without waiting for this response. The client then wants the response now, with
     * the data that exists.
     */
    public void onNextRequest(Runnable task) {
        pending.onNextRequest(task);
    }

    private void send(R response) {
        if (partlyRefused != null) {
            partlyRefused.withErrors(response);
        }
        ByteBuffer[] encoded;
        try {
            encoded = encode(response);
        } catch (StringTooLongException e) {
            host().journal().record("response-too-long", described() + " " + e.getMessage());
            sendRefusal(ErrorCode.UNKNOWN_SERVER_ERROR);
            return;
        } catch (RuntimeException e) {
            reportDefect(e);
            sendRefusal(ErrorCode.UNKNOWN_SERVER_ERROR);
            return;
        }
        recordRefusals(response);
        sendThroughEdge(encoded, response);
    }

    /** {@return whether the broker serves this version; always true, except for ApiVersions} */
    public boolean isVersionServed() {
        return dispatcher.serves(handler, version(), context.isInternal());
    }

    private void sendRefusal(ErrorCode error) {
        handler.errorResponse(body, version(), error)
                .ifPresentOrElse(
                        refusal -> {
                            // UNKNOWN_SERVER_ERROR was reported as a defect, or is in the journal already.
                            if (error != ErrorCode.UNKNOWN_SERVER_ERROR) {
                                recordRefusals(refusal);
                            }
                            sendThroughEdge(
                                    encode(partlyRefused == null ? refusal : partlyRefused.withErrors(refusal)),
                                    refusal);
                        },
                        () -> pending.close(
                                described() + " is refused with " + error + ", but the client expects no response"));
    }

    /** Writes refusals into the journal. Refused batches are there already, with more details than the producer gets. */
    private void recordRefusals(R response) {
        if (!context.isInternal() && frame.api() != ApiKey.PRODUCE) {
            dispatcher.refusals().write(response, this::atEdge);
        }
    }

    private void sendThroughEdge(ByteBuffer[] response, R message) {
        InstalledRules rules = host().edge().rules();
        if (rules == null) {
            pending.send(response);
        } else {
            new RequestPassage(host(), this, pending, () -> pending.send(response))
                    .release(
                            isOutOfRange(message)
                                    ? atEdge().unprepared()
                                    : hasNoRecords(message) ? atEdge().inVain() : atEdge());
        }
    }

    private static boolean isOutOfRange(WireMessage response) {
        return hasNoRecords(response)
                && response instanceof FetchResponse fetch
                && fetch.responses().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(partition -> partition.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code());
    }

    /** {@return whether this is the response to a fetch, and is empty} */
    public static boolean hasNoRecords(WireMessage response) {
        if (response instanceof ShareFetchResponse shared) {
            return shared.responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .allMatch(partition -> partition.acquiredRecords().isEmpty());
        }
        return response instanceof FetchResponse fetch
                && fetch.responses().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(FetchResponse.PartitionData::records)
                        .allMatch(records -> records == null || records.sizeBytes() == 0);
    }

    /** Sends an error that a rule of the edge has chosen. */
    void sendError(ErrorCode error) {
        handler.errorResponse(body, version(), error)
                .ifPresentOrElse(
                        refusal -> pending.send(encode(refusal)),
                        () -> pending.close("a rule answers " + frame.api() + " with " + error
                                + ", but the client expects no response"));
    }

    @SuppressWarnings("ReferenceEquality") // only the same object counts
    private ByteBuffer[] encode(R response) {
        if (!throttle.isZero() && response instanceof Throttled throttled) {
            throttled.throttleTimeMs((int) Math.min(throttle.toMillis(), Integer.MAX_VALUE));
        }
        if (exchange != Exchange.NONE) {
            pending.onSent(() -> exchange.answered(response)); // a fault may replace this response by a later one
        }
        // KIP-511: an unknown version of ApiVersions is answered as version 0.
        short version = isVersionServed() ? version() : 0;
        return ResponseFrame.encode(frame.api(), version, frame.header().correlationId(), response)
                .toArray(ByteBuffer[]::new);
    }

    private void reportDefect(Throwable problem) {
        host().defect(new IllegalStateException("while serving " + described(), problem));
    }

    private String described() {
        return frame.api() + " of " + context.peer();
    }

    private Host host() {
        return dispatcher.host();
    }
}
