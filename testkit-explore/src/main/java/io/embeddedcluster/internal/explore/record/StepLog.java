package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Occurrence;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Counts the steps of one run, with their times. A step is a request that a server has served, a message to a client, or an effect. Steps that differ only
 * in their client, or in numbers in their subject, are of one kind.
 *
 * <p>Threading: any thread.
 */
public final class StepLog implements Moments.Listener, AutoCloseable {

    private static final int MOST_KINDS = 2_000;
    private static final int MOST_TIMES = 1_000;
    private static final int MOST_CLIENTS = 10_000;
    private static final int MOST_STEPS = 10_000;

    /** The form of a step. */
    public enum Form {
        /** A server has handled a request. */
        REQUEST,
        /** A server has answered a request with nothing. */
        EMPTY_ANSWER,
        /** A server has sent a message without a request. */
        MESSAGE,
        /** The application has reported an effect. */
        EFFECT;

        static Form of(Occurrence occurrence) {
            return switch (occurrence.request().api()) {
                case FaultType.EFFECT -> EFFECT;
                case EdgeRequest.MESSAGE -> MESSAGE;
                default -> REQUEST;
            };
        }

        /** {@return the name of the kind of the steps that have this form at a moment} */
        public StepName kindOf(StepName moment) {
            return this == EMPTY_ANSWER ? moment.inVain() : moment;
        }
    }

    /**
     * The steps of one kind.
     *
     * @param moment the name of the request, message or effect, whatever its answer is
     * @param system the first node of the cluster or link
     * @param isWork whether such a step shows that the application works, unlike a read or a commit
     * @param count the sum of {@link EdgeRequest#stepCount}
     * @param firstNanos the times of the first steps, as {@link System#nanoTime} has them
     */
    public record Kind(
            StepName moment,
            Form form,
            String system,
            RequestRole role,
            boolean isWork,
            boolean awaitsCommit,
            int count,
            List<Long> firstNanos,
            long lastNanos)
            implements Serializable {
        /** {@return a name that no other kind has} */
        public StepName name() {
            return form.kindOf(moment);
        }

        /** {@return how many steps have come until a time} */
        public int countUntil(long nanos) {
            int known =
                    (int) firstNanos.stream().filter(time -> time - nanos <= 0).count();
            return known == firstNanos.size() ? count : known;
        }

        /** {@return whether a step has come after a time} */
        public boolean cameAfter(long nanos) {
            return lastNanos - nanos > 0;
        }

        /** {@return whether the steps are effects} */
        public boolean isEffect() {
            return form == Form.EFFECT;
        }
    }

    /** An effect of an instance, at a time of {@link System#nanoTime}. */
    public record Effect(String instance, long nanos) implements Serializable {}

    private static final class Tally {
        private final StepName moment;
        private final Form form;
        private final Occurrence first;
        private final boolean isWork;
        private final List<Long> firstNanos = new ArrayList<>();
        private int count;
        private long lastNanos;

        Tally(StepName moment, Form form, Occurrence first, boolean isWork) {
            this.moment = moment;
            this.form = form;
            this.first = first;
            this.isWork = isWork;
        }
    }

    private final Map<StepName, Tally> tallies = new LinkedHashMap<>();

    /** The name of the instance or the id of the client behind each address; empty if the client has no name. */
    private final Map<String, Optional<String>> clients = new LinkedHashMap<>();

    /** For each instance, when a server has last seen it prepare or do work. */
    private final Map<String, Long> seenNanos = new LinkedHashMap<>();

    /** For each instance, when it has last started. */
    private final Map<String, Long> startNanos = new LinkedHashMap<>();

    private final Map<StepName, Long> refusedNanos = new LinkedHashMap<>();
    private final Arrivals arrivals = new Arrivals();
    private final List<Effect> effects = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private final StaleWrites staleWrites = new StaleWrites();

    private Runnable removal = () -> {};

    private StepLog() {}

    /** Begins to listen. Arm the faults afterwards, so that the step of a fault is older than the fault. */
    public static StepLog begin(Moments moments) {
        StepLog log = new StepLog();
        log.removal = moments.listen(log);
        return log;
    }

    @Override
    public synchronized Optional<Verdict> at(Occurrence occurrence) {
        noteClient(occurrence);
        noteInstance(occurrence);
        noteStep(occurrence);
        if (occurrence.request().isUnprepared() && refusedNanos.size() < MOST_KINDS) {
            occurrence.stepNames().forEach(name -> refusedNanos.put(name, System.nanoTime()));
        }
        if (occurrence.isStep(occurrence.role())) {
            staleWrites.add(occurrence);
            boolean isWork = occurrence.isEffect()
                    || occurrence
                            .member()
                            .traffic()
                            .showsProgress(occurrence.request().api());
            occurrence.stepNames().forEach(name -> add(name, Form.of(occurrence), occurrence, isWork));
            if (occurrence.isEffect() && effects.size() < MOST_TIMES) {
                occurrence
                        .instance()
                        .ifPresent(instance -> effects.add(new Effect(instance.name(), System.nanoTime())));
            }
        }
        return Optional.empty();
    }

    @Override
    public synchronized Optional<Verdict> besideWork(Occurrence occurrence) {
        if (occurrence.hasNode()) {
            noteClient(occurrence);
        }
        noteInstance(occurrence);
        return Optional.empty();
    }

    @Override
    public synchronized void inVain(Occurrence request) {
        noteInstance(request);
        arrivals.end(request.request());
        staleWrites.add(request);
        request.stepNames().forEach(name -> add(name, Form.EMPTY_ANSWER, request, false));
    }

    private void noteStep(Occurrence occurrence) {
        RequestRole role = Form.of(occurrence) == Form.MESSAGE ? RequestRole.DELIVERS : occurrence.role();
        if (role == RequestRole.READS || steps.size() == MOST_STEPS) {
            return;
        }
        if (occurrence.isStep(role)) {
            steps.add(Step.now(occurrence, role, arrivals.end(occurrence.request())));
        } else if (occurrence.side() == FaultType.Side.BEFORE) {
            arrivals.begin(occurrence.request(), System.nanoTime());
        }
    }

    private void noteInstance(Occurrence occurrence) {
        if (occurrence.hasNode() && occurrence.role() != RequestRole.BETWEEN_CALLS) {
            occurrence.instance().ifPresent(instance -> seenNanos.put(instance.name(), System.nanoTime()));
        } else if (occurrence.role() == RequestRole.STARTS) {
            occurrence.instance().ifPresent(instance -> startNanos.put(instance.name(), System.nanoTime()));
        }
    }

    /** {@return whether a server has seen an instance prepare or do work after a time of {@link System#nanoTime}} */
    public synchronized boolean hasSeenSince(String instance, long nanos) {
        return seenNanos.getOrDefault(instance, nanos) - nanos > 0;
    }

    /** {@return the steps so far, for the record of the run} */
    public synchronized Steps record() {
        return new Steps(
                kinds(),
                List.copyOf(effects),
                new LinkedHashMap<>(startNanos),
                refusedNanos.isEmpty() ? null : new LinkedHashMap<>(refusedNanos));
    }

    private void noteClient(Occurrence occurrence) {
        String peer = occurrence.request().peer();
        if (!occurrence.isEffect() && clients.size() < MOST_CLIENTS) {
            // A late request of a killed instance has no name any more.
            clients.merge(
                    peer.substring(peer.lastIndexOf(' ') + 1), occurrence.who(), (known, now) -> now.or(() -> known));
        }
    }

    private void add(StepName moment, Form form, Occurrence occurrence, boolean isWork) {
        StepName name = form.kindOf(moment);
        if (tallies.size() == MOST_KINDS && !tallies.containsKey(name)) {
            return;
        }
        Tally tally = tallies.computeIfAbsent(name, first -> new Tally(moment, form, occurrence, isWork));
        tally.count += occurrence.request().stepCount();
        tally.lastNanos = System.nanoTime();
        if (tally.firstNanos.size() < MOST_TIMES) {
            tally.firstNanos.add(tally.lastNanos);
        }
    }

    /** {@return whether all requests have come over one connection, which has received no message} */
    public synchronized boolean hasOneClient() {
        return clients.size() == 1 && tallies.values().stream().noneMatch(tally -> tally.first.isReceipt());
    }

    /** {@return the kinds of steps so far, in the order of their first steps} */
    public synchronized List<Kind> kinds() {
        return tallies.values().stream().map(StepLog::kind).toList();
    }

    private static Kind kind(Tally tally) {
        return new Kind(
                tally.moment,
                tally.form,
                tally.first.member().name(),
                tally.first.role(),
                tally.isWork,
                tally.first.member().traffic().awaitsCommit(tally.first.request()),
                tally.count,
                List.copyOf(tally.firstNanos),
                tally.lastNanos);
    }

    /** {@return all steps, in the order of their ends; empty if they are too many} */
    public synchronized List<Step> steps() {
        return steps.size() < MOST_STEPS ? List.copyOf(steps) : List.of();
    }

    /** {@return the stories of the lost updates, under names that are equal in each run} */
    public synchronized Map<FindingName, String> staleWrites() {
        return staleWrites.stories();
    }

    /** {@return a text in which each client has the name of its instance, its id or a number, instead of its address} */
    public synchronized String withClientNames(String text) {
        List<String> nameless = new ArrayList<>();
        return Pattern.compile("(client )?(\\d+(\\.\\d+){3}:\\d+)")
                .matcher(text)
                .replaceAll(match -> {
                    String address = match.group(2);
                    Optional<String> name = clients.getOrDefault(address, Optional.of(match.group()));
                    if (name.isEmpty() && !nameless.contains(address)) {
                        nameless.add(address);
                    }
                    return Matcher.quoteReplacement(name.orElseGet(
                            () -> (match.group(1) == null ? "" : "client ") + "#" + (nameless.indexOf(address) + 1)));
                });
    }

    @Override
    public void close() {
        removal.run();
    }
}
