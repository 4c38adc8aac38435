package io.embeddedcluster.internal.explore.plan.count;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.LateInput;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Occurrence;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the places for a second fault in a run with one fault: the error paths of the application, its reconnects, the reads that fill its caches again, and the last send of the test. Threading: any thread. */
public final class LaterMoments implements Moments.Listener, AutoCloseable {

    private static final int MOST_NAMES = 2_000;
    private static final int MOST_PLACES = 40;

    /**
     * A fault that could have come after the first fault.
     *
     * @param isPromising whether no run without faults has the moment, or whether only a restart has led to this call. Late input is promising if the
     *     application has received no message after the first fault
     */
    public record SecondFault(ArmedFault.Aim aim, boolean isPromising, boolean needsSkippedTime)
            implements Serializable {}

    private record Place(String moment, FaultType.Side side) {}

    private record Call(Occurrence occurrence, int number) {}

    private final Moments moments;
    private final ArmedFault.Aim aim;
    private final ArmedFault first;
    private final BiPredicate<String, Occurrence> isUsual;
    private final Map<Place, Integer> counts = new HashMap<>();
    private final Map<FaultType.Side, Integer> countsOfAim = new EnumMap<>(FaultType.Side.class);
    private final Map<Place, Call> later = new LinkedHashMap<>();

    /** The first of each usual read after a fault that can have emptied the caches of the application. */
    private final Map<Place, Call> rereads = new LinkedHashMap<>();

    private final EarlyInput input;
    private Optional<SecondFault> again = Optional.empty();
    private Optional<SecondFault> kill = Optional.empty();
    private Runnable removal = () -> {};

    private LaterMoments(
            Moments moments, ArmedFault.Aim aim, ArmedFault first, BiPredicate<String, Occurrence> isUsual) {
        this.moments = moments;
        this.aim = aim;
        this.first = first;
        this.isUsual = isUsual;
        input = new EarlyInput(first);
    }

    /**
     * Begins to listen. Arm the fault afterwards.
     *
     * @param isUsual whether a run without faults has the moment of an occurrence
     */
    public static LaterMoments begin(
            Moments moments, ArmedFault.Aim aim, ArmedFault first, BiPredicate<String, Occurrence> isUsual) {
        LaterMoments listener = new LaterMoments(moments, aim, first, isUsual);
        List<Runnable> removals =
                List.of(moments.listen(listener), LateInput.beforeEachSend(moments, listener.input::noteSend));
        listener.removal = () -> removals.forEach(Runnable::run);
        return listener;
    }

    @Override
    public synchronized Optional<Verdict> at(Occurrence occurrence) {
        input.note(occurrence);
        if (occurrence.isOf(aim.moment())) {
            noteRepetition(occurrence);
        }
        if (counts.size() < MOST_NAMES
                && (occurrence.instance().isEmpty() == moments.applications().isEmpty()
                        || occurrence.member().engine().isStub())) {
            // The reconnects of a client are alike, whatever their subjects are.
            Stream<String> names =
                    occurrence.isWork() && !occurrence.request().subjects().isEmpty()
                            ? occurrence.subjects().stream()
                                    .map(occurrence::nameForAnyClient)
                                    .distinct()
                            : Stream.of(occurrence.widestName());
            names.forEach(name -> note(new Place(name, occurrence.side()), occurrence));
        }
        return Optional.empty();
    }

    @Override
    public Optional<Verdict> besideWork(Occurrence occurrence) {
        return at(occurrence);
    }

    private void noteRepetition(Occurrence occurrence) {
        FaultType.Side side = occurrence.side();
        int number = countsOfAim.merge(side, 1, Integer::sum);
        if (kill.isEmpty()
                && first.hasEnded()
                && side == FaultType.Side.AFTER
                && occurrence.isWork()
                && occurrence.instance().isPresent()) {
            // After a recovery, only the memory of the application may still have some work.
            kill = first.hit()
                    .filter(hit -> !hit.strikesApplication() && !hit.lastsLong())
                    .map(hit -> new SecondFault(
                            new ArmedFault.Aim(aim.moment(), number, "kill-instance-after"), false, false));
        }
        if (again.isEmpty() && first.hasEnded()) {
            again = first.hit()
                    .filter(hit -> hit.call().side() == side && !hit.lastsLong())
                    .map(hit -> new SecondFault(
                            new ArmedFault.Aim(aim.moment(), number, aim.fault()), false, hit.isAtStart()));
        }
    }

    private void note(Place place, Occurrence occurrence) {
        int number = counts.merge(place, 1, Integer::sum);
        if (first.hit().isEmpty()) {
            return;
        }
        if (!occurrence.isWork() || !isUsual.test(place.moment(), occurrence)) {
            keepFirst(later, place, new Call(occurrence, number));
        } else if (occurrence.role() == RequestRole.READS && first.hit().get().strikesApplication()) {
            keepFirst(rereads, place, new Call(occurrence, number));
        }
    }

    private static void keepFirst(Map<Place, Call> places, Place place, Call call) {
        if (places.size() < MOST_PLACES) {
            places.putIfAbsent(place, call);
        }
    }

    /** {@return the faults at the first call of each later moment, and after the end of the first fault, a kill and this fault once more} The clusters must still run. */
    public List<SecondFault> secondFaults() {
        Map<Place, Call> places;
        Set<Place> usual;
        List<SecondFault> faults = new ArrayList<>();
        synchronized (this) {
            places = new LinkedHashMap<>(later);
            places.putAll(rereads);
            usual = Set.copyOf(rereads.keySet());
            kill.ifPresent(faults::add);
            again.ifPresent(faults::add);
            input.lateInput().ifPresent(faults::add);
        }
        if (!places.isEmpty()) {
            Function<Occurrence, List<MomentCounts.Option>> options = MomentCounts.Option.at(moments);
            places.forEach((place, call) -> options.apply(call.occurrence()).stream()
                    .filter(option -> option.side() == place.side()
                            && (!usual.contains(place) || option.traits().contains(FaultType.Trait.SUITS_COLD_CACHE))
                            && !option.needsRealTime()
                            && !option.addsInput()
                            // Only the runs without faults show which threads can stand still.
                            && !option.traits().contains(FaultType.Trait.STALLS_THREAD)
                            && (call.occurrence().isWork() || !option.lastsLong()))
                    .sorted(Comparator.comparingInt(MomentCounts.Option::rank))
                    .forEach(option -> faults.add(new SecondFault(
                            new ArmedFault.Aim(place.moment(), call.number(), option.name()),
                            call.occurrence().isWork(),
                            option.lastsLong() || !call.occurrence().isWork()))));
        }
        return faults;
    }

    @Override
    public void close() {
        removal.run();
    }
}
