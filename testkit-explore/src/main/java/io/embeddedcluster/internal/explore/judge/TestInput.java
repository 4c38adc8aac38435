package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.catalog.WorkKind;
import io.embeddedcluster.internal.explore.record.Sends;
import io.embeddedcluster.internal.explore.record.Usual;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.SeenCall;
import io.embeddedcluster.internal.source.Caller;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Knows whether a fault may have hit the input of the test. An input is a message that the test sends, and that the application receives. */
record TestInput(Usual usual, Sends sends, boolean hasInstances) {

    /** {@return whether these faults may have lost or doubled a message or a write of the test itself} */
    boolean mayHaveHitTheTest(List<Hit> hits) {
        return hits.stream().anyMatch(hit -> losesOwnWrite(hit) || hasHitInput(hit)) || hasTestLostMessage();
    }

    /**
     * Returns whether a fault has broken the connection of the test before its input had arrived. The test and the application can share a
     * connection. Without servers, each conversation of the application begins with a send, so an early send is no input.
     *
     * @param lacking the topics, queues and steps that have got fewer messages than without faults
     */
    boolean mayHaveLostInput(List<Hit> hits, List<WorkKind> lacking) {
        List<SeenCall> input = sends(this::isInput).toList();
        long handledCount = handledInputCount();
        if (input.isEmpty()
                && usual.inputCount() > 0
                && hits.stream().anyMatch(hit -> !hit.call().role().isWork() || hit.lastsLong())) {
            return hits.stream()
                    .anyMatch(hit -> hit.call().target() != SeenCall.Target.NO_NODE
                            && (hit.reachesOtherClients()
                                    || hit.call().instance().isEmpty()));
        }
        return handledCount < usual.inputCount()
                // A test that sends in phases has less input after an early failure.
                && (2 * handledCount < input.size() || !sends.haveAllOfTestArrived())
                && input.stream()
                        .filter(send -> send.target() == SeenCall.Target.SERVER)
                        .filter(send -> hits.stream().anyMatch(hit -> hit.mayHaveCutOff(send)))
                        .anyMatch(send -> lacking.stream().anyMatch(work -> mayLeadTo(send, work)));
    }

    /** {@return the topics and queues that only the test has sent to, if the test has ended before it has sent all its input} */
    Set<Place> placesWithLessInput() {
        if (handledInputCount() >= usual.inputCount()) {
            return Set.of();
        }
        Set<Place> ofApplication = placesOf(send -> !isInput(send)).collect(Collectors.toSet());
        return placesOf(this::isInput)
                .filter(place -> !ofApplication.contains(place))
                .collect(Collectors.toSet());
    }

    // Reference exploration#limits-of-the-comparison: If the test fails before it has sent all its messages, the
    // testkit must estimate which data to expect. The bug report can then be inaccurate: for example, it may report a
    // message as lost although the test never sent it.
    /**
     * Returns the function that reduces a number of a whole loop to the rounds that have begun. Each round begins with a send like the first send,
     * also if the test sends through the application.
     */
    LongUnaryOperator shareOfRounds() {
        List<StepName> kinds = sends(send -> send.side() == FaultType.Side.BEFORE)
                .flatMap(send -> send.steps().stream())
                .toList();
        if (kinds.isEmpty()) {
            return LongUnaryOperator.identity();
        }
        long begun = Collections.frequency(kinds, kinds.get(0));
        long all = Math.max(begun, usual.countsOf(kinds.get(0)).getMin());
        return count -> count * begun / all;
    }

    private Stream<SeenCall> sends(Predicate<SeenCall> isWanted) {
        return sends.all().stream().filter(isWanted);
    }

    private boolean isInput(SeenCall send) {
        return usual.ownCalls().haveAsInput(send);
    }

    private long handledInputCount() {
        return sends(send -> isInput(send) && send.side() == FaultType.Side.AFTER)
                .count();
    }

    private Stream<Place> placesOf(Predicate<SeenCall> isWanted) {
        return sends(isWanted).flatMap(send -> send.subjects().stream()).flatMap(subject -> Place.of(subject).stream());
    }

    private boolean mayLeadTo(SeenCall send, WorkKind work) {
        return send.steps().stream()
                .anyMatch(step -> step.equals(work)
                        || sends.reaches().getOrDefault(step, Set.of()).contains(work));
    }

    private static boolean losesOwnWrite(Hit hit) {
        return hit.has(FaultType.Trait.LOSES_SILENTLY)
                && hit.call().caller() != Caller.APPLICATION
                && hit.wasTestInClient();
    }

    private boolean hasHitInput(Hit hit) {
        SeenCall target = hit.call();
        return hit.has(FaultType.Trait.SPARES_INPUT)
                && (target.role() == RequestRole.CONFIRMS
                        ? endsTransactionOfTest(target)
                        : usual.ownCalls().have(target));
    }

    /** A client that also receives can confirm its work instead, so only a client that has sent nothing but input counts. */
    private boolean endsTransactionOfTest(SeenCall commit) {
        List<SeenCall> ofClient =
                sends(send -> send.client().equals(commit.client())).toList();
        return !sends.receivers().contains(commit.peer())
                && !ofClient.isEmpty()
                && ofClient.stream().allMatch(this::isInput);
    }

    /** A loss is the application's only if its sender has a connection on which the test has not sent. */
    private boolean hasTestLostMessage() {
        Set<String> ofTest = sends(send -> hasInstances ? send.instance().isEmpty() : isInput(send))
                .map(SeenCall::peer)
                .collect(Collectors.toSet());
        return sends.sendersOfLosses().stream().anyMatch(ofTest::containsAll);
    }
}
