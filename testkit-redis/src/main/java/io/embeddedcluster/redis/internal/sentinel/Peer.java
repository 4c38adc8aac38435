package io.embeddedcluster.redis.internal.sentinel;

import io.embeddedcluster.redis.internal.command.Information;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A server or another sentinel, as one sentinel sees it. A peer is subjectively down if it has not answered a ping for too long. */
abstract class Peer {

    /** A time before the start. */
    static final long LONG_AGO = Long.MIN_VALUE / 2;

    final Sentinel sentinel;
    final SentinelSpec spec;
    final int port;

    private final List<String> login;
    private @Nullable PeerLink link;
    private long pingedMillis = LONG_AGO;
    private long announcedMillis = LONG_AGO;
    private long answeredMillis;

    /** When the oldest ping without a good answer has left. */
    private OptionalLong waitingMillis;

    private boolean isDown;
    private long downChangeMillis = LONG_AGO;

    /** @param login the arguments of {@code AUTH} */
    Peer(Sentinel sentinel, int port, List<String> login) {
        this.sentinel = sentinel;
        this.spec = sentinel.spec();
        this.port = port;
        this.login = login;
        this.answeredMillis = now();
        this.waitingMillis = OptionalLong.of(answeredMillis);
    }

    /** {@return {@code master}, {@code slave} or {@code sentinel}} */
    abstract String kind();

    abstract String name();

    abstract String runId();

    final long now() {
        return sentinel.host.clock().millis();
    }

    /** {@return the connection for commands, unless it is closed} */
    final Optional<PeerLink> link() {
        return Optional.ofNullable(link).filter(PeerLink::isOpen);
    }

    /** Connects if necessary, and sends the requests that are due. */
    void talk() {
        if (mustConnect(link, waitingMillis.isPresent() && waitedMillis() > spec.downAfterMillis() / 2)) {
            link = connect("cmd", unasked -> {});
            pingedMillis = LONG_AGO;
        }
        link().filter(PeerLink::hasRoom).ifPresent(open -> {
            if (now() - pingedMillis >= spec.pingMillis()) {
                pingedMillis = now();
                waitingMillis = OptionalLong.of(waitingMillis.orElse(pingedMillis));
                open.ask(this::pingAnswered, "PING");
            }
            if (now() - announcedMillis >= spec.helloMillis()) {
                announce();
            }
        });
    }

    /** Closes an old connection that has fallen silent, and returns whether it is time for a new connection. */
    final boolean mustConnect(@Nullable PeerLink present, boolean isSilent) {
        if (present != null && present.isOpen() && isSilent && present.ageMillis() > spec.reconnectMillis()) {
            present.close();
        }
        return present == null || (!present.isOpen() && present.ageMillis() >= spec.pingMillis());
    }

    final PeerLink connect(String purpose, Consumer<Reply> messages) {
        PeerLink opened = new PeerLink(sentinel.host, sentinel.nameOf(port), messages);
        if (!login.isEmpty()) {
            List<String> request = new ArrayList<>(List.of("AUTH"));
            request.addAll(login);
            opened.send(request.toArray());
        }
        opened.send("CLIENT", "SETNAME", "sentinel-" + sentinel.id().substring(0, 8) + "-" + purpose);
        return opened;
    }

    final void announce() {
        announcedMillis = now();
        link().ifPresent(open ->
                open.send("PUBLISH", Hello.CHANNEL, sentinel.hello().text(spec.host())));
    }

    private void pingAnswered(Reply reply) {
        if (reply instanceof Reply.Status
                || (reply instanceof Reply.Failure error
                        && (error.text().startsWith("LOADING") || error.text().startsWith("MASTERDOWN")))) {
            answeredMillis = now();
            waitingMillis = OptionalLong.empty();
        }
    }

    private long waitedMillis() {
        return now() - waitingMillis.orElse(link().isPresent() ? now() : answeredMillis);
    }

    final long sinceAnswerMillis() {
        return now() - answeredMillis;
    }

    boolean seemsDown() {
        return waitedMillis() > spec.downAfterMillis();
    }

    /** Decides whether the peer is subjectively down. */
    final void judge() {
        if (seemsDown() != isDown) {
            isDown = !isDown;
            downChangeMillis = now();
            sentinel.publish(isDown ? "+sdown" : "-sdown", this);
        }
    }

    /** The peer counts as up, until it has been silent for too long again. */
    final void forgetSilence() {
        isDown = false;
        answeredMillis = now();
        pingedMillis = LONG_AGO;
        waitingMillis = OptionalLong.of(answeredMillis);
    }

    final boolean isDown() {
        return isDown;
    }

    /** {@return for how long the peer has been down, or has been up again} */
    final long steadyMillis() {
        return now() - downChangeMillis;
    }

    String flags() {
        return (isDown ? "s_down," : "") + kind() + (link().isEmpty() ? ",disconnected" : "");
    }

    /** {@return the fields for the clients of the sentinel, in the order of Redis} */
    Map<String, Object> fields() {
        Map<String, Object> fields = Information.fields(
                "name",
                name(),
                "ip",
                spec.host(),
                "port",
                port,
                "runid",
                runId(),
                "flags",
                flags(),
                "link-pending-commands",
                link().map(PeerLink::pendingCount).orElse(0),
                "link-refcount",
                1,
                "last-ping-sent",
                now() - waitingMillis.orElse(now()),
                "last-ok-ping-reply",
                sinceAnswerMillis(),
                "last-ping-reply",
                sinceAnswerMillis());
        if (isDown) {
            fields.put("s-down-time", steadyMillis());
        }
        fields.put("down-after-milliseconds", spec.downAfterMillis());
        return fields;
    }
}
