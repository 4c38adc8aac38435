package io.embeddedcluster.zeromq.internal.message;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.effect.EffectQuery;
import io.embeddedcluster.internal.effect.Guarantee;
import io.embeddedcluster.internal.effect.MessageSources;
import io.embeddedcluster.internal.effect.ReportedEffect;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.history.CauseSearch;
import io.embeddedcluster.internal.history.HistorySetting;
import io.embeddedcluster.internal.history.OperationRecording;
import io.embeddedcluster.internal.history.PlainRecording;
import io.embeddedcluster.internal.queue.QueueCheck;
import io.embeddedcluster.internal.queue.QueueEvent;
import io.embeddedcluster.internal.queue.QueueLog;
import io.embeddedcluster.world.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The messages of a link as operations, as findings, and as causes of effects. */
public final class LinkHistory implements History, MessageSources, QueueCheck.Queues, AutoCloseable {
    /** The search for the causes of one finding reads the whole journal. */
    private static final int FINDINGS_WITH_CAUSES = 100;

    private final String link;
    private final Engine engine;
    private final PlainRecording operations;

    /** Each has the name of a finding as its function, and the story as its detail. */
    private final PlainRecording mishaps;

    private final QueueLog events;
    private final QueueCheck effects;
    private final MessageLedger ledger;

    /** For each direction with messages, their first route; empty if they have had several routes. */
    private final Map<String, Optional<LinkMessage.Route>> routes = new ConcurrentHashMap<>();

    /** Makes a history that is off. */
    public LinkHistory(String link, Engine engine) {
        this.link = link;
        this.engine = engine;
        operations = new PlainRecording(engine.journal()::tick);
        mishaps = new PlainRecording(engine.journal()::tick);
        events = new QueueLog(engine.journal()::tick);
        effects = new QueueCheck(events, this);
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
        operations.add(operation(message, "send", detail, copyCount == 0 ? Outcome.FAIL : Outcome.OK));
    }

    void mishap(String name, LinkMessage message, String story) {
        if (isRecording()) {
            LinkMessage.Route route = message.route();
            mishaps.add(operation(
                    message,
                    name,
                    "message " + message.text() + " from " + route.senderType() + " to " + route.receiverType() + " at "
                            + link + " " + story,
                    Outcome.INFO));
        }
    }

    private Operation operation(LinkMessage message, String function, String detail, Outcome outcome) {
        return new Operation(
                message.route().peer(),
                link,
                function,
                source(message.route().isToBinder()),
                detail,
                outcome,
                message.micros(),
                engine.journal().tick());
    }

    @Override
    public void start() {
        engine.requireOpen();
        events.start();
        mishaps.start();
        operations.start();
    }

    @Override
    public boolean isRecording() {
        return operations.isOn();
    }

    @Override
    public void clear() {
        ledger.forget();
        List.of(operations, mishaps, events).forEach(OperationRecording::clear);
        routes.clear();
        engine.effects().clear();
    }

    /** Forgets the findings so far. */
    public void forgetLosses() {
        ledger.forget();
        mishaps.clear();
    }

    @Override
    public List<Operation> operations() {
        engine.requireOpen();
        return operations.operations();
    }

    @Override
    public List<Finding> findings() {
        engine.requireOpen();
        HistorySetting.requireOn(isRecording());
        CauseSearch search = new CauseSearch(engine.journal().entries(), Set.of(), Set.of());
        List<Finding> findings = new ArrayList<>(engine.effects().findings());
        for (Operation each : mishaps.operations()) {
            List<JournalEntry> causes = findings.size() < FINDINGS_WITH_CAUSES
                    ? search.of(each.detail(), each.beginMicros(), each.endMicros())
                    : List.of();
            findings.add(new Finding(
                    each.function(),
                    Finding.Status.ALLOWED,
                    each.detail(),
                    each.subject(),
                    each.client(),
                    each.beginMicros(),
                    each.endMicros(),
                    causes));
        }
        findings.sort(Comparator.comparing(Finding::status));
        return findings;
    }

    @Override
    public Set<String> names() {
        return ledger.obstacle().isPresent() ? Set.of(source(true), source(false)) : Set.copyOf(routes.keySet());
    }

    /** A link stores nothing. */
    @Override
    public Optional<Set<String>> storedIds(String queue) {
        return Optional.empty();
    }

    @Override
    public boolean has(String source) {
        return source.equals(link) ? !names().isEmpty() : effects.has(source);
    }

    @Override
    public List<Finding> check(
            EffectQuery query,
            List<String> sources,
            Optional<Function<Message, Optional<String>>> naming,
            List<ReportedEffect> reported) {
        Optional<String> obstacle = ledger.obstacle();
        if (obstacle.isPresent()) {
            return unknown(
                    query,
                    link + " cannot see the messages of a connection, because " + obstacle.get()
                            + " (expected: a comparison with another list of effects)");
        }
        List<String> directions = sources.stream().map(this::direction).toList();
        List<Finding> findings = effects.check(query, directions, naming, reported);
        boolean hasSeveralRoutes =
                directions.stream().anyMatch(each -> Optional.empty().equals(routes.get(each)));
        return query.guarantee() == Guarantee.IN_ORDER_PER_KEY && hasSeveralRoutes && !findings.isEmpty()
                ? unknown(
                        query,
                        findings.get(0).story()
                                + "; but the messages have used several connections, and ZeroMQ keeps the order only within one")
                : findings;
    }

    private String direction(String source) {
        if (source.equals(link) && routes.size() > 1) {
            throw new IllegalArgumentException(link + " has messages in both directions (expected: " + source(true)
                    + " or " + source(false) + ")");
        }
        return source.equals(link) ? source(routes.containsKey(source(true))) : source;
    }

    private static List<Finding> unknown(EffectQuery query, String story) {
        return List.of(new Finding(
                "unmatched-effect",
                Finding.Status.UNKNOWN,
                story,
                query.list(),
                "",
                query.sinceMicros(),
                query.nowMicros(),
                List.of()));
    }

    @Override
    public void close() {
        List.of(operations, mishaps, events).forEach(OperationRecording::close);
    }
}
