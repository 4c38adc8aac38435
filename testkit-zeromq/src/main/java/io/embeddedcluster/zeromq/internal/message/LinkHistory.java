package io.embeddedcluster.zeromq.internal.message;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.effect.EffectQuery;
import io.embeddedcluster.internal.effect.EffectResult;
import io.embeddedcluster.internal.effect.Guarantee;
import io.embeddedcluster.internal.effect.ReportedEffects;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.engine.MessageHistory;
import io.embeddedcluster.internal.history.FindingTally;
import io.embeddedcluster.internal.queue.Mishap;
import io.embeddedcluster.internal.queue.QueueEvent;
import io.embeddedcluster.world.Message;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The messages of a link as operations, as findings, and as causes of effects. */
public final class LinkHistory extends MessageHistory {
    private final String link;
    private final Engine engine;
    private final FindingTally mishaps = new FindingTally();
    private final MessageLedger ledger;

    /** For each direction with messages, their first route; empty if they have had several routes. */
    private final Map<String, Optional<LinkMessage.Route>> routes = new ConcurrentHashMap<>();

    /** Makes a history that is off. */
    public LinkHistory(String link, Engine engine) {
        super(engine);
        this.link = link;
        this.engine = engine;
        ledger = new MessageLedger(link, engine.journal(), this);
    }

    /** {@return the account that writes this history} */
    public MessageLedger ledger() {
        return ledger;
    }

    private String source(boolean isToBinder) {
        return link + (isToBinder ? "/to-binder" : "/from-binder");
    }

    /** Each message that reaches the link calls for an effect, also if the link then loses it. */
    void arrived(LinkMessage message) {
        if (isRecording()) {
            routes.merge(
                    source(message.route().isToBinder()),
                    Optional.of(message.route()),
                    (first, next) -> first.equals(next) ? first : Optional.empty());
            addEvent(QueueEvent.Kind.SENT, message, message.fields());
        } else {
            events.skipSend(source(message.route().isToBinder()));
        }
    }

    void passed(LinkMessage message, int copyCount) {
        if (isRecording()) {
            record(message, copyCount);
            for (int i = 0; i < copyCount; i++) {
                addEvent(QueueEvent.Kind.TAKEN, message, Map.of());
            }
        }
    }

    void lost(LinkMessage message, String reason) {
        if (isRecording()) {
            record(message, 0);
            addEvent(QueueEvent.Kind.REMOVED, message, Map.of(QueueEvent.REASON, reason));
        }
    }

    private void addEvent(QueueEvent.Kind kind, LinkMessage message, Map<String, String> fields) {
        LinkMessage.Route route = message.route();
        events.add(new QueueEvent(
                kind,
                source(route.isToBinder()),
                route.peer() + "#" + message.number(),
                fields,
                "",
                kind == QueueEvent.Kind.SENT ? route.peer() : route.receiver().replace("client ", ""),
                QueueEvent.Answer.SENT,
                events.tick()));
    }

    private void record(LinkMessage message, int copyCount) {
        LinkMessage.Route route = message.route();
        String detail = "from=" + route.senderType() + " to=" + route.receiverType() + " number=" + message.number()
                + " copies=" + copyCount + " text=" + message.text();
        operations.add(new Operation(
                route.peer(),
                link,
                "send",
                source(route.isToBinder()),
                detail,
                copyCount == 0 ? Outcome.FAIL : Outcome.OK,
                message.micros(),
                engine.journal().tick()));
    }

    void mishap(Mishap mishap, LinkMessage message, String story) {
        if (isRecording()) {
            LinkMessage.Route route = message.route();
            mishaps.add(new Finding(
                    mishap.finding(),
                    Finding.Status.ALLOWED,
                    "message " + message.text() + " from " + route.senderType() + " to " + route.receiverType() + " at "
                            + link + " " + story,
                    source(route.isToBinder()),
                    route.peer(),
                    message.micros(),
                    engine.journal().tick(),
                    List.of()));
        }
    }

    /** The link learns of a mishap only when a message leaves, which can be long after its arrival. */
    @Override
    protected List<Finding> ownFindings() {
        return withCauses(
                mishaps.findings().stream()
                        .sorted(Comparator.comparingLong(Finding::beginMicros))
                        .toList(),
                Set.of());
    }

    @Override
    public void forgetFindings() {
        ledger.forget();
        mishaps.clear();
    }

    @Override
    public void clear() {
        super.clear();
        routes.clear();
    }

    @Override
    public Set<String> names() {
        return Set.of(source(true), source(false));
    }

    @Override
    public boolean has(String source) {
        return source.equals(link) || super.has(source);
    }

    @Override
    public EffectResult check(
            EffectQuery query,
            List<String> sources,
            Optional<Function<Message, Optional<String>>> naming,
            ReportedEffects reported) {
        Optional<String> obstacle = ledger.obstacle();
        if (obstacle.isPresent()) {
            return unknown(
                    query,
                    link + " cannot see the messages of a connection, because " + obstacle.get()
                            + " (expected: a comparison with another list of effects)");
        }
        List<String> directions = sources.stream().flatMap(this::directions).toList();
        EffectResult result = super.check(query, directions, naming, reported);
        List<Finding> findings = result.findings();
        boolean hasSeveralRoutes =
                directions.stream().anyMatch(each -> Optional.empty().equals(routes.get(each)));
        return query.guarantee() == Guarantee.IN_ORDER_PER_KEY && hasSeveralRoutes && !findings.isEmpty()
                ? unknown(
                        query,
                        findings.get(0).story()
                                + "; but the messages have used several connections, and ZeroMQ keeps the order only within one")
                : result;
    }

    /** Without a recorded message, the name of the link stands for both directions. */
    private Stream<String> directions(String source) {
        if (source.equals(link) && routes.size() > 1) {
            throw new IllegalArgumentException(link + " has messages in both directions (expected: " + source(true)
                    + " or " + source(false) + ")");
        }
        if (!source.equals(link)) {
            return Stream.of(source);
        }
        return routes.isEmpty() ? Stream.of(source(true), source(false)) : routes.keySet().stream();
    }

    private static EffectResult unknown(EffectQuery query, String story) {
        return EffectResult.unknown(new Finding(
                "unmatched-effect",
                Finding.Status.UNKNOWN,
                story,
                query.list(),
                "",
                query.sinceMicros(),
                query.nowMicros(),
                List.of()));
    }
}
