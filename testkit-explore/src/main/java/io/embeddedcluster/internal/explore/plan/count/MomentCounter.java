package io.embeddedcluster.internal.explore.plan.count;

import io.embeddedcluster.internal.caller.RequestCallers;
import io.embeddedcluster.internal.catalog.ClientCalls;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.explore.record.OwnCalls;
import io.embeddedcluster.internal.explore.record.Usual;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Occurrence;
import io.embeddedcluster.internal.source.TestStack;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the moments of one run without faults. Threading: any thread. */
public final class MomentCounter implements Moments.Listener, AutoCloseable {

    /** Further names are left out. Their occurrences still count for the names without a subject. */
    private static final int MOST_NAMES = 2_000;

    /** An occurrence after the end of the test method. */
    private record Late(Occurrence occurrence, long nanos) {}

    private final Moments moments;
    private final RequestCallers callers;
    private final List<Late> late = new ArrayList<>();
    private final WrongAddresses wrongAddresses;
    private final StallableSteps stalls;
    private final Map<String, MomentTally> bySubject = new LinkedHashMap<>();
    private final Map<String, MomentTally> ofAnyClient = new LinkedHashMap<>();
    private final Map<String, MomentTally> wide = new LinkedHashMap<>();
    private final Map<String, MomentTally> widest = new LinkedHashMap<>();

    private final Set<String> startsOfTest = new HashSet<>();
    private final Readers readers = new Readers();
    private final Successors successors = new Successors();

    private final Set<String> lists = new LinkedHashSet<>();

    private final Map<String, Occurrence> lastRequests = new HashMap<>();
    private final Set<Occurrence> idle = Collections.newSetFromMap(new IdentityHashMap<>());
    private Runnable removal = () -> {};
    private boolean hasTestEnded;
    private long stepCount;
    private long countedCount;

    private MomentCounter(Moments moments, RequestCallers callers) {
        this.callers = callers;
        this.moments = moments;

        this.wrongAddresses = new WrongAddresses(moments);
        this.stalls = new StallableSteps(callers.threads());
    }

    /** Begins to count. */
    public static MomentCounter begin(Moments moments, RequestCallers callers) {
        MomentCounter counter = new MomentCounter(moments, callers);
        moments.beginTest();
        counter.removal = moments.listenToAll(counter);
        return counter;
    }

    @Override
    public synchronized Optional<Verdict> at(Occurrence occurrence) {
        stepCount += occurrence.side() == FaultType.Side.AFTER && !hasTestEnded ? 1 : 0;
        if (stepCount > Usual.MOST_STEPS || late.size() == Usual.MOST_STEPS) {
            return Optional.empty();
        }
        wrongAddresses.add(occurrence);
        stalls.add(occurrence);
        if (occurrence.side() == FaultType.Side.BEFORE) {
            lastRequests.put(connectionOf(occurrence), occurrence);
        }

        if (hasTestEnded) {
            late.add(new Late(occurrence, System.nanoTime()));
        } else {
            countAllNames(occurrence);
        }
        readers.add(occurrence);
        successors.add(occurrence);
        if (occurrence.isEffect()) {
            note(lists, occurrence);
        }
        return Optional.empty();
    }

    @Override
    public synchronized void inVain(Occurrence answer) {
        if (answer.side() == FaultType.Side.AFTER) {
            Optional.ofNullable(lastRequests.remove(connectionOf(answer))).ifPresent(idle::add);
        }
    }

    private static String connectionOf(Occurrence call) {
        return call.request().peer() + call.request().api();
    }

    /** The test waits for the answer at present if the client is its own. */
    @Override
    public synchronized Optional<Verdict> besideWork(Occurrence occurrence) {
        if (hasTestEnded) {
            return Optional.empty();
        }
        boolean isFirst = !wide.containsKey(occurrence.wideName());
        if (isFirst
                && occurrence.role() == RequestRole.STARTS
                && occurrence.instance().isEmpty()
                && wide.size() < MOST_NAMES
                && callers.isTestIn(
                        frame -> TestStack.isIn(occurrence.member().traffic().libraryPackages(), frame))) {
            startsOfTest.add(occurrence.wideName());
        }
        countAllNames(occurrence);
        return Optional.empty();
    }

    private void countAllNames(Occurrence occurrence) {
        MomentTally.Call call = new MomentTally.Call(
                occurrence,
                ++countedCount,
                Optional.of(occurrence).filter(any -> any.caller().mayBeTest()).map(Occurrence::seen));
        countEachSubject(bySubject, occurrence::name, call);
        countEachSubject(ofAnyClient, occurrence::nameForAnyClient, call);
        count(wide, occurrence.wideName(), call);
        count(widest, occurrence.widestName(), call);
    }

    private static void note(Set<String> names, Occurrence occurrence) {
        occurrence.subjects().stream()
                .limit(Math.max(0, MOST_NAMES - names.size()))
                .forEach(subject -> names.add(subject.name()));
    }

    private static void countEachSubject(
            Map<String, MomentTally> tallies, Function<RequestSubject, String> naming, MomentTally.Call call) {
        call.occurrence().subjects().stream()
                .collect(Collectors.groupingBy(naming, LinkedHashMap::new, Collectors.toList()))
                .forEach((name, subjects) -> {
                    count(tallies, name, call);
                    MomentTally tally = tallies.get(name);
                    if (tally != null && name.contains("#")) {
                        subjects.stream()
                                .map(subject -> call.occurrence().withNumbers(name, subject))
                                .distinct()
                                .forEach(exact -> count(tally.withNumbers(), exact, call));
                    }
                });
    }

    private static void count(Map<String, MomentTally> tallies, String name, MomentTally.Call call) {
        if (tallies.size() < MOST_NAMES || tallies.containsKey(name)) {
            tallies.computeIfAbsent(name, _ -> new MomentTally(call.occurrence()))
                    .add(call);
        }
    }

    /** From now on, an occurrence counts only after {@link #countLateWork}. */
    public synchronized void testHasEnded() {
        hasTestEnded = true;
    }

    /**
     * Counts the work after the end of the test method, and returns the time until its end, or zero.
     *
     * @param background the kinds of steps that an idle application makes too
     * @param sinceNanos the beginning of this time, as {@link System#nanoTime} has it
     */
    public synchronized Duration countLateWork(Set<WorkKind> background, long sinceNanos) {
        List<Late> work = late.stream()
                .filter(each -> !background.containsAll(each.occurrence().stepNames()))
                .toList();
        work.forEach(each -> countAllNames(each.occurrence()));
        return work.isEmpty()
                ? Duration.ZERO
                : Duration.ofNanos(work.get(work.size() - 1).nanos() - sinceNanos);
    }

    /** Stops counting. */
    @Override
    public void close() {
        removal.run();
    }

    /** {@return what the counter has counted} The clusters must still run, because they know their faults. */
    public MomentCounts counts() {
        List<ClientCalls> clients = callers.code().stream()
                .flatMap(any -> moments.members().stream())
                .map(member -> member.traffic().clientCalls())
                .distinct()
                .toList();
        return counts(MomentCounts.Option.at(moments), clients);
    }

    private synchronized MomentCounts counts(
            Function<Occurrence, List<MomentCounts.Option>> options, List<ClientCalls> clients) {
        boolean hasInstances = wide.values().stream()
                .anyMatch(tally -> tally.first().instance().isPresent()
                        && !tally.first().request().api().equals(FaultType.START));
        OwnCalls own = readers.ownCalls();
        Set<String> sendersOfInput = wide.values().stream()
                .filter(tally -> tally.first().role() == RequestRole.SENDS
                        && tally.moment("", List.of(), own, Set.of(), idle).isInput())
                .map(tally -> tally.first().request().clientId())
                .filter(id -> !id.isEmpty())
                .collect(Collectors.toSet());
        Predicate<Occurrence> isOfApplication = first -> (first.instance().isPresent() == hasInstances
                        || mayReachInstance(first))
                && (hasInstances || !readers.haveClientOf(first))
                && !startsOfTest.contains(first.wideName())
                && (first.isWork() || !sendersOfInput.contains(first.request().clientId()));
        // Beside instances, the sends of the test are moments only for a fault that adds input.
        BiPredicate<MomentCounts.Option, Occurrence> suits = (fault, first) -> fault.addsInput()
                ? own.haveAsInput(first.seen())
                : isOfApplication.test(first) || !own.haveAsInput(first.seen());
        Predicate<Occurrence> isPlanned = isOfApplication.or(first -> own.haveAsInput(first.seen())
                && options.apply(first).stream().anyMatch(MomentCounts.Option::addsInput));
        BiFunction<String, MomentTally, MomentCounts.Moment> moment = (name, tally) -> tally.moment(
                name,
                options.apply(tally.first()).stream()
                        .filter(fault -> stalls.allow(fault, tally.first(), name) && suits.test(fault, tally.first()))
                        .toList(),
                own,
                tally.mostCalls() > 2 ? successors.unusualCalls(name) : Set.of(),
                idle);
        Function<Map<String, MomentTally>, Map<String, MomentCounts.Count>> copy = tallies -> {
            Map<String, MomentCounts.Count> counts = new LinkedHashMap<>();
            tallies.forEach((name, tally) -> counts.put(
                    name,
                    count(
                            moment.apply(name, tally),
                            MethodsOfMoment.of(name, tally, moment),
                            tally.first(),
                            isPlanned.test(tally.first()))));
            return counts;
        };
        Map<String, Map<String, MomentCounts.Count>> withNumbers = new HashMap<>();
        Stream.of(bySubject, ofAnyClient)
                .flatMap(tallies -> tallies.entrySet().stream())
                .filter(tally -> tally.getValue().withNumbers().size() <= MomentCounts.MOST_SUBJECTS)
                .forEach(tally -> withNumbers.put(
                        tally.getKey(), copy.apply(tally.getValue().withNumbers())));
        return new MomentCounts(
                copy.apply(bySubject),
                copy.apply(ofAnyClient),
                copy.apply(wide),
                copy.apply(widest),
                withNumbers,
                stepCount,
                readers.sources(),
                List.copyOf(lists),
                own,
                wrongAddresses.findings(),
                clients);
    }

    private MomentCounts.Count count(
            MomentCounts.Moment moment, MethodsOfMoment methods, Occurrence first, boolean isOfApplication) {
        return new MomentCounts.Count(
                moment,
                methods,
                first.wideName(),
                first.widestName(),
                first.subjects().stream().map(first::nameForAnyClient).toList(),
                isOfApplication,
                readers.have(first) || (first.role() != RequestRole.SENDS && moment.isInput()),
                first.subjects().stream().anyMatch(subject -> subject.phrase() != null));
    }

    /** Without servers, the other end of a client can be an instance that listens. And an instance calls a stub without its own ports. */
    private static boolean mayReachInstance(Occurrence occurrence) {
        return !occurrence.isEffect()
                && (!occurrence.member().systemFaults().hasServers()
                        || occurrence.member().engine().isStub());
    }
}
