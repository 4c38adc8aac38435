package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.edge.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Knows in a run with faults whether a fault may have hit the input of the test. An input is a message that the test sends, and that the application
 * receives.
 *
 * <p>Threading: any thread.
 */
public final class TestInput implements Moments.Listener, AutoCloseable {

    /** Each send comes twice: as a request, and as an answer. */
    private static final int MOST_SENDS = 2 * MomentCounter.MOST_STEPS;

    private final Moments moments;
    private final MomentCounts withoutFaults;

    private final List<Occurrence> sends = new ArrayList<>();
    private final Set<String> receivers = new HashSet<>();
    private Runnable removal = () -> {};

    private TestInput(Moments moments, MomentCounts withoutFaults) {
        this.moments = moments;

        this.withoutFaults = withoutFaults;
    }

    /**
     * Begins to listen, on the thread of the test. Arm the faults afterwards.
     *
     * @param withoutFaults says what the application receives, because a fault can lose the only message of a topic
     */
    public static TestInput begin(Moments moments, MomentCounts withoutFaults) {
        TestInput input = new TestInput(moments, withoutFaults);
        input.removal = moments.listen(input);
        return input;
    }

    @Override
    public synchronized Optional<Verdict> at(Occurrence occurrence) {
        if (occurrence.role() == RequestRole.SENDS && sends.size() < MOST_SENDS) {
            sends.add(occurrence);
        }
        if (occurrence.isReceipt() && receivers.size() < MOST_SENDS) {
            receivers.add(occurrence.request().peer());
        }
        return Optional.empty();
    }

    /** {@return whether these faults may have lost or doubled a message or a write of the test itself} Threading: any thread but an event loop. */
    public boolean mayHaveHitTheTest(List<Hit> hits) {
        return hits.stream().anyMatch(hit -> hit.isOfTheTest() || hasHitInput(hit)) || hasTestLostMessage();
    }

    /**
     * Returns whether a fault has broken the connection of the test before its input had arrived. The test and the application can share a connection.
     * Without servers, each conversation of the application begins with a send, so an early send is no input.
     *
     * @param lacking the names of the topics, queues and steps that have got fewer messages than without faults
     */
    public synchronized boolean mayHaveLostInput(List<Hit> hits, List<String> lacking) {
        List<Occurrence> input = sends.stream().filter(this::isInput).toList();
        long handledCount = handledInputCount();
        if (input.isEmpty()
                && withoutFaults.inputCount() > 0
                && hits.stream().anyMatch(hit -> !hit.occurrence().isWork() || hit.lastsLong())) {
            return hits.stream()
                    .anyMatch(hit -> hit.occurrence().hasNode()
                            && (hit.reachesOtherClients()
                                    || hit.occurrence().instance().isEmpty()));
        }
        return handledCount < withoutFaults.inputCount()
                // A test that sends in phases has less input after an early failure.
                && (2 * handledCount < input.size() || !moments.callers().haveAllSendsOfTestArrived())
                && input.stream()
                        .filter(send -> send.member().adapter().hasServers())
                        .filter(send -> hits.stream().anyMatch(hit -> hit.mayHaveCutOff(send.request())))
                        .anyMatch(send -> lacking.stream().anyMatch(name -> mayLeadTo(send, name)));
    }

    private long handledInputCount() {
        return sends.stream()
                .filter(send -> isInput(send) && send.side() == FaultType.Side.AFTER)
                .count();
    }

    /** {@return the topics and queues that only the test has sent to, if the test has ended before it has sent all its input} */
    public synchronized Set<String> placesWithLessInput() {
        if (handledInputCount() >= withoutFaults.inputCount()) {
            return Set.of();
        }
        Set<String> ofApplication = placesOf(send -> !isInput(send)).collect(Collectors.toSet());
        return placesOf(this::isInput)
                .filter(place -> !ofApplication.contains(place))
                .collect(Collectors.toSet());
    }

    /**
     * Returns the function that reduces a number of a whole loop to the rounds that have begun. Each round begins with a send like the first send,
     * also if the test sends through the application.
     *
     * @param usualCount of a kind of step without faults
     */
    public synchronized LongUnaryOperator shareOfRounds(ToLongFunction<String> usualCount) {
        List<String> kinds = sends.stream()
                .filter(send -> send.side() == FaultType.Side.BEFORE)
                .flatMap(send -> send.stepNames().stream())
                .toList();
        if (kinds.isEmpty()) {
            return LongUnaryOperator.identity();
        }
        long begun = Collections.frequency(kinds, kinds.get(0));
        long all = Math.max(begun, usualCount.applyAsLong(kinds.get(0)));
        return count -> count * begun / all;
    }

    private Stream<String> placesOf(Predicate<Occurrence> isWanted) {
        return sends.stream()
                .filter(isWanted)
                .flatMap(send -> send.subjects().stream())
                .map(subject -> subject.kind() + " " + subject.name());
    }

    private static boolean mayLeadTo(Occurrence send, String name) {
        return send.stepNames().contains(name)
                || send.subjects().stream()
                        .map(subject -> new RequestSubject(subject.kind(), Occurrence.general(subject.name())))
                        .anyMatch(subject -> send.member()
                                .adapter()
                                .traffic()
                                .mayLeadTo(subject, name.substring(name.indexOf(' ') + 1)));
    }

    @Override
    public void close() {
        removal.run();
    }

    private synchronized boolean hasHitInput(Hit hit) {
        Occurrence target = hit.occurrence();
        return hit.faultType().traits().contains(FaultType.Trait.SPARES_INPUT)
                && (target.role() == RequestRole.CONFIRMS
                        ? endsTransactionOfTest(target)
                        : withoutFaults.ownCalls().have(target));
    }

    /** A client that also receives can confirm its work instead, so only a client that has sent nothing but input counts. */
    private boolean endsTransactionOfTest(Occurrence commit) {
        List<Occurrence> ofClient = sends.stream()
                .filter(send -> send.client().equals(commit.client()))
                .toList();
        return !receivers.contains(commit.request().peer())
                && !ofClient.isEmpty()
                && ofClient.stream().allMatch(this::isInput);
    }

    private boolean isInput(Occurrence send) {
        return withoutFaults.ownCalls().haveAsInput(send);
    }

    private boolean hasTestLostMessage() {
        Set<EdgeRequest> excused = ofApplication();
        return moments.members().stream().anyMatch(member -> member.adapter().hasLostUnsafeMessage(excused));
    }

    /** {@return the requests of the connections on which only the application has sent} */
    private synchronized Set<EdgeRequest> ofApplication() {
        boolean hasInstances = !moments.applications().isEmpty();
        Set<String> ofTest = sends.stream()
                .filter(send -> hasInstances ? send.instance().isEmpty() : isInput(send))
                .map(send -> send.request().peer())
                .collect(Collectors.toSet());
        return sends.stream()
                .map(send -> send.request())
                .filter(request -> !ofTest.contains(request.peer()))
                .collect(Collectors.toSet());
    }
}
