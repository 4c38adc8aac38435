package io.embeddedcluster.internal.kafka.server;

import io.embeddedcluster.internal.edge.InstalledRules;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.kafka.acl.Authorizer;
import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.KafkaRelease;
import io.embeddedcluster.internal.kafka.login.ClientLogin;
import io.embeddedcluster.internal.kafka.login.LoginRefusedException;
import io.embeddedcluster.internal.kafka.login.LoginRules;
import io.embeddedcluster.internal.kafka.login.PrincipalRules;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.quota.QuotaAccounts;
import io.embeddedcluster.internal.kafka.quota.RequestMeter;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.Part;
import io.embeddedcluster.internal.kafka.wire.RequestFrame;
import io.embeddedcluster.internal.kafka.wire.ResponseFrame;
import io.embeddedcluster.internal.kafka.wire.WireFormatException;
import io.embeddedcluster.internal.kafka.wire.WireMessage;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Reads a request's header, finds the handler for its API key, applies the rules of the edge, and lets the handler serve the request.
 *
 * <p>As on a real broker, some requests close the connection: an API key without a handler, a version that is not served, an invalid header
 * or body. The exception is ApiVersions. An unknown version of this request is answered in the format of version 0.
 *
 * @spec https://kafka.apache.org/protocol.html#protocol_messages Kafka protocol guide: request and response headers
 */
public final class RequestDispatcher {

    private static final String PLAINTEXT = "PLAINTEXT";

    private final Host host;
    private final Function<Uuid, Optional<String>> topicNames;
    private final RefusalJournal refusals;
    private final Map<ApiKey, RequestHandler<?, ?>> handlers = new EnumMap<>(ApiKey.class);
    private final RandomGenerator loginRandom;
    private KafkaRelease release = KafkaRelease.NEWEST;
    private Map<String, Integer> listeners = Map.of();
    private LoginRules loginRules = LoginRules.NONE;
    private @Nullable Authorizer authorizer;
    private @Nullable ExchangeObserver observer;
    private @Nullable QuotaAccounts quotas;
    private @Nullable PrincipalRules principalRules;

    /**
     * Makes a dispatcher without handlers.
     *
     * @param topicNames returns the name of a topic with this id
     */
    public RequestDispatcher(Host host, Function<Uuid, Optional<String>> topicNames) {
        this.host = host;
        this.topicNames = topicNames;
        this.refusals = new RefusalJournal(host, topicNames);
        this.loginRandom = host.random("client-logins");
    }

    /**
     * Adds the handler of an API key.
     *
     * @throws IllegalArgumentException if the key already has a handler
     */
    public void register(RequestHandler<?, ?> handler) {
        if (handlers.putIfAbsent(handler.apiKey(), handler) != null) {
            throw new IllegalArgumentException("two handlers for " + handler.apiKey());
        }
    }

    /** Offers clients only what this release has. Other brokers can still use everything. */
    public void imitate(KafkaRelease older) {
        release = older;
    }

    /**
     * Names the listeners of the broker. Without this call, each client uses the listener PLAINTEXT.
     *
     * @param ports the port of each listener; the key is its security protocol, which is also its name
     */
    public void serveListeners(Map<String, Integer> ports) {
        listeners = ports;
    }

    /** Returns the name of the listener that has accepted a connection. */
    String listenerOf(Stream stream) {
        String address = stream.localAddress();
        for (Map.Entry<String, Integer> listener : listeners.entrySet()) {
            if (address.endsWith(":" + listener.getValue())) {
                return listener.getKey();
            }
        }
        return PLAINTEXT;
    }

    /** Demands that the clients of listeners with SASL log in on later connections. Other brokers need no login. */
    public void requireLogin(LoginRules rules) {
        loginRules = rules;
    }

    /** Checks the rights of clients. Other brokers may do everything. */
    public void requireRights(Authorizer rules) {
        authorizer = rules;
    }

    /** Shows an observer the later requests of clients. */
    public void showTo(ExchangeObserver exchanges) {
        observer = exchanges;
    }

    /** Throttles clients that exceed a quota. Other brokers, and the requests of a login, are never throttled. */
    public void throttleClients(QuotaAccounts accounts) {
        quotas = accounts;
    }

    RequestMeter meterOf(Request<?, ?> request) {
        QuotaAccounts accounts = quotas;
        if (accounts == null || accounts.isUnlimited()) {
            return RequestMeter.NONE;
        }
        boolean isLogin = !request.login().isLoggedIn()
                || request.api() == ApiKey.SASL_HANDSHAKE
                || request.api() == ApiKey.SASL_AUTHENTICATE;
        return isLogin
                ? RequestMeter.NONE
                : request.caller()
                        .map(client -> accounts.meter(client.user(), client.clientId()))
                        .orElse(RequestMeter.NONE);
    }

    /** Uses these rules, and not the default ones, for the names in the certificates of clients. */
    public void mapCertificates(PrincipalRules rules) {
        principalRules = rules;
    }

    PrincipalRules principalRules() {
        return principalRules != null ? principalRules : new PrincipalRules(BrokerConfig.DEFAULTS);
    }

    Rights rightsOf(Request<?, ?> request) {
        return authorizer == null
                ? Rights.ALL
                : request.caller().map(authorizer::rightsOf).orElse(Rights.ALL);
    }

    ClientLogin newLogin(String listener, boolean isInternal) {
        boolean needsLogin = !isInternal && listener.startsWith("SASL_");
        return new ClientLogin(needsLogin ? loginRules : LoginRules.NONE, host, loginRandom);
    }

    /** {@return the release that clients see} */
    public KafkaRelease release() {
        return release;
    }

    /** {@return the handlers of the APIs that clients can use, by ascending API key} */
    public List<RequestHandler<?, ?>> offered() {
        return handlers.values().stream()
                .filter(handler -> release.highestVersion(handler.apiKey()) >= 0)
                .toList();
    }

    /** {@return the highest version of an API that clients can use; -1 if they cannot use the API} */
    public short highestVersion(RequestHandler<?, ?> handler) {
        return (short) Math.min(handler.highestVersion(), release.highestVersion(handler.apiKey()));
    }

    boolean serves(RequestHandler<?, ?> handler, short version, boolean isInternal) {
        return handler.serves(version) && (isInternal || version <= highestVersion(handler));
    }

    /**
     * Returns the response that refuses everything in a request, with its length in front.
     *
     * @return empty if the client wants no response, or if no handler serves the request
     */
    public Optional<List<ByteBuffer>> refusal(RequestFrame request, ErrorCode error) {
        return Optional.ofNullable(handlers.get(request.api()))
                .filter(handler -> handler.serves(request.version()))
                .flatMap(handler -> refusal(handler, request, error));
    }

    private static <Q extends WireMessage, R extends WireMessage> Optional<List<ByteBuffer>> refusal(
            RequestHandler<Q, R> handler, RequestFrame request, ErrorCode error) {
        return handler.errorResponse(handler.read(request), request.version(), error)
                .map(response -> ResponseFrame.encode(
                        request.api(), request.version(), request.header().correlationId(), response));
    }

    /**
     * Returns a request for a real broker, so that the caller can refuse parts of it.
     *
     * @param parts the innermost parts of the request
     */
    public PartlyRefused<?, ?> divide(RequestFrame request, List<Part> parts, RequestParts names) {
        return new PartlyRefused<>(Objects.requireNonNull(handlers.get(request.api())), request, parts, names);
    }

    /**
     * Serves one frame, which is a request without its length. If this fails before the request is read, the connection is closed, as in
     * Kafka.
     */
    void dispatch(ByteBuffer frame, PendingResponse pending) {
        try {
            read(frame, pending);
        } catch (Throwable problem) {
            host.defect(new IllegalStateException(
                    "while reading a request of " + pending.connection().peer(), problem));
            pending.close("a defect while reading a request: " + problem);
        }
    }

    private void read(ByteBuffer frame, PendingResponse pending) {
        ClientLogin login = pending.connection().login();
        if (login.expectsBareToken()) {
            takeBareToken(login, frame, pending);
            return;
        }
        RequestFrame request;
        try {
            request = RequestFrame.parse(frame);
        } catch (WireFormatException e) {
            pending.close("unreadable request header: " + e.getMessage());
            return;
        }
        RequestHandler<?, ?> handler = handlers.get(request.api());
        boolean isInternal = pending.connection().isInternal();
        if (handler == null || (!isInternal && highestVersion(handler) < 0)) {
            pending.close("API key " + request.api() + " is not served");
        } else if (!serves(handler, request.version(), isInternal) && request.api() != ApiKey.API_VERSIONS) {
            pending.close("version " + request.version() + " of " + request.api() + " is not served, only "
                    + handler.lowestVersion() + " to " + highestVersion(handler));
        } else {
            serve(handler, request, pending);
        }
    }

    /** Takes a token that is not in a request, and answers in the same way. A client that chose a mechanism with version 0 does this. */
    private void takeBareToken(ClientLogin login, ByteBuffer frame, PendingResponse pending) {
        byte[] token = new byte[frame.remaining()];
        frame.get(token);
        try {
            byte[] answer = login.take(token).token();
            pending.send(ByteBuffer.allocate(Integer.BYTES).putInt(0, answer.length), ByteBuffer.wrap(answer));
        } catch (LoginRefusedException e) {
            host.timers().schedule(login.refusalDelay(), () -> pending.close(e.reason()));
        }
    }

    private <Q extends WireMessage, R extends WireMessage> void serve(
            RequestHandler<Q, R> handler, RequestFrame frame, PendingResponse pending) {
        Q body;
        try {
            body = handler.read(frame);
        } catch (WireFormatException e) {
            pending.close("unreadable " + frame.api() + " request version " + frame.version() + ": " + e.getMessage());
            return;
        }
        Request<Q, R> request =
                new Request<>(this, handler, frame, RequestContext.of(frame, pending.connection()), body, pending);
        ClientLogin login = pending.connection().login();
        switch (login.onRequest(frame.api(), request.isVersionServed())) {
            case SERVE -> serve(request, pending);
            case REFUSE ->
                host.timers()
                        .schedule(
                                login.refusalDelay(),
                                () -> request.refuseLast(
                                        ErrorCode.ILLEGAL_SASL_STATE, frame.api() + " in the middle of a login"));
            case CLOSE -> pending.close(login.closeReason(frame.api()));
        }
    }

    private void serve(Request<?, ?> request, PendingResponse pending) {
        if (observer != null) {
            request.showTo(observer);
        }
        InstalledRules rules = host.edge().rules();
        if (rules == null) {
            request.serve();
        } else {
            new RequestPassage(host, request, pending, request::serve).admit(request.atEdge());
        }
    }

    Host host() {
        return host;
    }

    RequestParts partNames() {
        return new RequestParts(topicNames);
    }

    RefusalJournal refusals() {
        return refusals;
    }

    /** Returns the topics, groups and other subjects of a request. */
    <Q extends WireMessage> SortedSet<RequestSubject> subjects(RequestHandler<Q, ?> handler, Q body) {
        return RequestSubjects.of(body, handler.inSession(body), topicNames);
    }
}
