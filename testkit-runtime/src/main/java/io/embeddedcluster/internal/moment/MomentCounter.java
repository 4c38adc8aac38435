package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.moment.SendLog.Send;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Counts the moments of one run without faults. Threading: any thread. */
public final class MomentCounter implements Moments.Listener, AutoCloseable {

    /** With more answers and effects, a run is so slow that an exploration could try only a few cases. */
    public static final int MOST_STEPS = 100_000;

    /** Further names are left out. Their occurrences still count for the names without a subject. */
    private static final int MOST_NAMES = 2_000;

    /** A look at the stacks of all threads takes about a millisecond. */
    private static final int MOST_LOOKS = 10;

    private static final class Tally {
        private final Occurrence first;
        private final Map<FaultType.Side, Integer> counts = new EnumMap<>(FaultType.Side.class);
        private final Map<FaultType.Side, List<Send>> sends = new EnumMap<>(FaultType.Side.class);

        Tally(Occurrence first) {
            this.first = first;
        }

        MomentCounts.Moment moment(
                String name, List<MomentCounts.Option> options, InputTargets targets, Set<Integer> unusualCalls) {
            Map<FaultType.Side, Set<Integer>> inputCalls = new EnumMap<>(FaultType.Side.class);
            sends.forEach((side, all) -> inputCalls.put(
                    side,
                    IntStream.rangeClosed(1, all.size())
                            .filter(call -> targets.haveAsInput(all.get(call - 1)))
                            .boxed()
                            .collect(Collectors.toSet())));
            return new MomentCounts.Moment(
                    name, first.role(), new EnumMap<>(counts), options, inputCalls, unusualCalls);
        }
    }

    /** An occurrence after the end of the test method. */
    private record Late(Occurrence occurrence, Optional<Send> send, Duration delay) {}

    private final Moments moments;
    private final List<Late> late = new ArrayList<>();
    private final WrongAddresses wrongAddresses;
    private final Map<String, Tally> bySubject = new LinkedHashMap<>();
    private final Map<String, Tally> ofAnyClient = new LinkedHashMap<>();
    private final Map<String, Tally> wide = new LinkedHashMap<>();
    private final Map<String, Tally> widest = new LinkedHashMap<>();
    private final Set<String> sentFirst = new HashSet<>();
    private final Map<RequestSubject, ClusterParts> sentTo = new LinkedHashMap<>();
    private final SendLog sendLog;
    private final SendingThreads sendingThreads;
    private final Set<String> received = new LinkedHashSet<>();
    private final Set<String> receivers = new HashSet<>();

    /** The queues that the test itself reads, in a system whose clients cannot be told apart. */
    private final Set<String> readByTest = new HashSet<>();

    private final Set<String> startsOfTest = new HashSet<>();
    private final CallsOfTest callsOfTest;
    private final Successors successors = new Successors();
    private final TestStack test = new TestStack();
    private final Set<String> lists = new LinkedHashSet<>();
    private Runnable removal = () -> {};
    private OptionalLong endNanos = OptionalLong.empty();
    private long stepCount;
    private int lookCount;
    private boolean hasTestReceived;

    private MomentCounter(Moments moments) {
        this.moments = moments;
        this.callsOfTest = new CallsOfTest(moments.testCode());
        this.sendLog = new SendLog(moments);
        this.sendingThreads = new SendingThreads(moments);
        this.wrongAddresses = new WrongAddresses(moments);
    }

    /** Begins to count. */
    public static MomentCounter begin(Moments moments) {
        MomentCounter counter = new MomentCounter(moments);
        moments.beginTest();
        List<Runnable> removals =
                List.of(counter.sendingThreads.watch(), moments.listen(counter), IdleClients.showTo(counter, moments));
        counter.removal = () -> removals.forEach(Runnable::run);
        return counter;
    }

    @Override
    public synchronized void prepares(Occurrence request) {
        sendLog.prepares(request);
    }

    @Override
    public synchronized Optional<Verdict> at(Occurrence occurrence) {
        stepCount += occurrence.side() == FaultType.Side.AFTER && endNanos.isEmpty() ? 1 : 0;
        if (stepCount > MOST_STEPS || late.size() == MOST_STEPS) {
            return Optional.empty();
        }
        wrongAddresses.add(occurrence);
        Optional<Send> send = sendLog.add(occurrence);
        if (endNanos.isPresent()) {
            late.add(new Late(occurrence, send, Duration.ofNanos(System.nanoTime() - endNanos.getAsLong())));
        } else {
            countAllNames(occurrence, send);
        }
        sendingThreads.add(occurrence);
        callsOfTest.add(occurrence);
        successors.add(occurrence);
        if (occurrence.isEffect()) {
            note(lists, occurrence);
        } else if (occurrence.role() == RequestRole.RECEIVES) {
            note(received, occurrence);
            noteReceiver(occurrence);
            noteReader(occurrence);
        } else if (occurrence.role() == RequestRole.DELIVERS) {
            note(received, occurrence);
        } else if (occurrence.role() == RequestRole.SENDS) {
            noteTargets(occurrence);
        }
        return Optional.empty();
    }

    /** The test waits for the answer at present if the client is its own. */
    @Override
    public synchronized Optional<Verdict> besideWork(Occurrence occurrence) {
        if (endNanos.isPresent()) {
            return Optional.empty();
        }
        boolean isFirst = !wide.containsKey(occurrence.wideName());
        if (isFirst
                && occurrence.role() == RequestRole.STARTS
                && occurrence.instance().isEmpty()
                && wide.size() < MOST_NAMES
                && test.callsOnItsThread(occurrence.member().adapter().libraryPackages())) {
            startsOfTest.add(occurrence.wideName());
        }
        countAllNames(occurrence, Optional.empty());
        return Optional.empty();
    }

    private void countAllNames(Occurrence occurrence, Optional<Send> send) {
        countEachSubject(bySubject, occurrence::name, occurrence, send);
        countEachSubject(ofAnyClient, occurrence::nameForAnyClient, occurrence, send);
        count(wide, occurrence.wideName(), occurrence, send);
        count(widest, occurrence.widestName(), occurrence, send);
    }

    private void noteTargets(Occurrence send) {
        if (received.isEmpty()) {
            note(sentFirst, send);
        }
        if (sentTo.size() < MOST_NAMES) {
            send.subjects().forEach(subject -> sentTo.putIfAbsent(subject, send.member()));
        }
    }

    @Override
    public synchronized void subscribes(Occurrence request) {
        noteReader(request);
    }

    /** The reader waits for the answer at present, so its stack shows whether it is the test. */
    private void noteReader(Occurrence occurrence) {
        List<String> methods = occurrence.member().adapter().readingMethods();
        if (!methods.isEmpty()
                && occurrence.instance().isEmpty()
                && !isReadByTest(occurrence)
                && lookCount++ < MOST_LOOKS
                && test.callsFromItsClass(methods)) {
            note(readByTest, occurrence);
        }
    }

    private boolean isReadByTest(Occurrence occurrence) {
        return occurrence.subjects().stream().anyMatch(subject -> readByTest.contains(subject.name()));
    }

    /** If the test reads all queues and has effects, its own class is the application. */
    private boolean isReadingOfTest(Occurrence occurrence) {
        return occurrence.role() != RequestRole.SENDS
                && !occurrence.isEffect()
                && occurrence.instance().isEmpty()
                && isReadByTest(occurrence)
                && (lists.isEmpty() || !readByTest.containsAll(received));
    }

    private void noteReceiver(Occurrence occurrence) {
        if (receivers.size() < 2) {
            receivers.add(occurrence.request().clientId());
        }
        if (!hasTestReceived
                && mayOnlyTheTestReceive()
                && occurrence.instance().isEmpty()
                && !occurrence.member().adapter().clientPackages().isEmpty()
                && lookCount++ < MOST_LOOKS) {
            hasTestReceived =
                    test.callsFromItsClass(occurrence.member().adapter().clientPackages());
        }
    }

    /** {@return whether the only consumer belongs to the test, so that the application is the sender} */
    private boolean doesOnlyTheTestReceive() {
        return hasTestReceived && mayOnlyTheTestReceive();
    }

    /** Consumers without an id cannot be told apart. */
    private boolean mayOnlyTheTestReceive() {
        return receivers.size() == 1 && !receivers.contains("") && lists.isEmpty();
    }

    private static void note(Set<String> names, Occurrence occurrence) {
        occurrence.subjects().stream()
                .limit(Math.max(0, MOST_NAMES - names.size()))
                .forEach(subject -> names.add(subject.name()));
    }

    private static void countEachSubject(
            Map<String, Tally> tallies,
            Function<RequestSubject, String> naming,
            Occurrence occurrence,
            Optional<Send> send) {
        occurrence.subjects().stream().map(naming).distinct().forEach(name -> count(tallies, name, occurrence, send));
    }

    private static void count(Map<String, Tally> tallies, String name, Occurrence occurrence, Optional<Send> send) {
        if (tallies.size() < MOST_NAMES || tallies.containsKey(name)) {
            Tally tally = tallies.computeIfAbsent(name, first -> new Tally(occurrence));
            tally.counts.merge(occurrence.side(), 1, Integer::sum);
            send.ifPresent(tally.sends.computeIfAbsent(occurrence.side(), first -> new ArrayList<>())::add);
        }
    }

    /** From now on, an occurrence counts only after {@link #countLateWork}. */
    public synchronized void testHasEnded() {
        endNanos = OptionalLong.of(System.nanoTime());
    }

    /**
     * Counts the work after the end of the test method, and returns how long it has lasted.
     *
     * @param background the kinds of steps that an idle application makes too
     */
    public synchronized Duration countLateWork(Set<String> background) {
        List<Late> work = late.stream()
                .filter(each -> !background.containsAll(each.occurrence().stepNames()))
                .toList();
        work.forEach(each -> countAllNames(each.occurrence(), each.send()));
        return work.isEmpty() ? Duration.ZERO : work.get(work.size() - 1).delay();
    }

    /** Stops counting. */
    @Override
    public void close() {
        removal.run();
    }

    /** {@return as {@link InputTargets#names}} */
    private Set<String> targetNames() {
        List<String> ofApplication = received.stream()
                .filter(queue -> !doesOnlyTheTestReceive() && (!lists.isEmpty() || !readByTest.contains(queue)))
                .toList();
        return sentTo.entrySet().stream()
                .filter(target -> {
                    SystemAdapter adapter = target.getValue().adapter();
                    return ofApplication.stream().anyMatch(queue -> adapter.mayLeadTo(target.getKey(), queue));
                })
                .map(target -> Occurrence.general(target.getKey().name()))
                .collect(Collectors.toSet());
    }

    /** {@return what the counter has counted} The clusters must still run, because they know their faults. */
    public MomentCounts counts() {
        return counts(FaultCatalog.options(moments));
    }

    private synchronized MomentCounts counts(Function<Occurrence, List<MomentCounts.Option>> options) {
        boolean hasInstances = wide.values().stream()
                .anyMatch(tally -> tally.first.instance().isPresent()
                        && !tally.first.request().api().equals(FaultType.START));
        Set<String> verifiers = hasInstances ? Set.of() : verifiers();
        InputTargets targets = sendingThreads.targets(targetNames());
        Set<String> sendersOfInput = wide.values().stream()
                .filter(tally -> tally.moment("", List.of(), targets, Set.of()).isInput())
                .map(tally -> tally.first.request().clientId())
                .filter(id -> !id.isEmpty())
                .collect(Collectors.toSet());
        Predicate<Occurrence> isOfApplication = first -> (first.instance().isPresent() == hasInstances
                        || mayReachInstance(first))
                && !verifiers.contains(first.request().clientId())
                && !startsOfTest.contains(first.wideName())
                && (first.isWork() || !sendersOfInput.contains(first.request().clientId()));
        Function<Map<String, Tally>, Map<String, MomentCounts.Count>> copy = tallies -> {
            Map<String, MomentCounts.Count> counts = new LinkedHashMap<>();
            tallies.forEach((name, tally) -> counts.put(
                    name,
                    count(
                            tally.moment(
                                    name,
                                    options.apply(tally.first),
                                    targets,
                                    Collections.max(tally.counts.values()) > 2
                                            ? successors.unusualCalls(name)
                                            : Set.of()),
                            tally.first,
                            isOfApplication.test(tally.first))));
            return counts;
        };
        return new MomentCounts(
                copy.apply(bySubject),
                copy.apply(ofAnyClient),
                copy.apply(wide),
                copy.apply(widest),
                stepCount,
                List.copyOf(received),
                List.copyOf(lists),
                targets,
                wrongAddresses.findings());
    }

    private MomentCounts.Count count(MomentCounts.Moment moment, Occurrence first, boolean isOfApplication) {
        return new MomentCounts.Count(
                moment,
                first.wideName(),
                first.widestName(),
                first.subjects().stream().map(first::nameForAnyClient).toList(),
                isOfApplication,
                isReadingOfTest(first) || callsOfTest.have(first),
                first.subjects().stream().anyMatch(subject -> subject.kind().isEmpty()));
    }

    /** Without servers, the other end of a client can be an instance that listens. */
    private static boolean mayReachInstance(Occurrence occurrence) {
        return !occurrence.isEffect() && !occurrence.member().adapter().hasServers();
    }

    /** {@return the ids of the clients with which the test seems to read the output of the application: they receive only what is no input} */
    private Set<String> verifiers() {
        if (doesOnlyTheTestReceive()) {
            return receivers;
        }
        Map<Boolean, Set<String>> byInput = bySubject.values().stream()
                .map(tally -> tally.first)
                .filter(first -> first.role() == RequestRole.RECEIVES
                        && !first.request().clientId().isEmpty())
                .collect(Collectors.partitioningBy(
                        first -> first.subjects().stream().anyMatch(subject -> sentFirst.contains(subject.name())),
                        Collectors.mapping(first -> first.request().clientId(), Collectors.toSet())));
        Set<String> ofInput = byInput.getOrDefault(true, Set.of());
        return ofInput.isEmpty()
                ? Set.of()
                : byInput.getOrDefault(false, Set.of()).stream()
                        .filter(client -> !ofInput.contains(client))
                        .collect(Collectors.toSet());
    }
}
