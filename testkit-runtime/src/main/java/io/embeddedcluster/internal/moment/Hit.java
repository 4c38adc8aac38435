package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.source.CallLine;
import io.embeddedcluster.internal.source.Caller;
import io.embeddedcluster.internal.source.TestStack;
import io.embeddedcluster.world.Instance;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The occurrence at which a fault has come.
 *
 * @param story what has happened, in one sentence
 * @param line of the application; only a worker knows it
 * @param micros the time on the clock of the world
 * @param nanos the time as {@link System#nanoTime} has it
 * @param isOfTheTest whether the fault loses a write that the test method itself has made
 */
public record Hit(
        FaultType faultType,
        Occurrence occurrence,
        String story,
        Optional<CallLine> line,
        long micros,
        long nanos,
        boolean isOfTheTest) {

    static Hit now(FaultType faultType, Occurrence occurrence, int call, Moments moments, TestStack test) {
        String side = faultType.side() == FaultType.Side.BEFORE ? "just before " : "just after ";
        String story = (occurrence.role() == RequestRole.IDLES ? "during " : side)
                + occurrence.describe(call) + ", "
                + faultType
                        .story()
                        .replace("{node}", occurrence.node())
                        .replace(
                                "{instance}",
                                occurrence.instance().map(Instance::name).orElse(""));

        return new Hit(
                faultType,
                occurrence,
                story,
                moments.callers().lineOf(occurrence.request()),
                moments.members().get(0).engine().journal().nowMicros(),
                System.nanoTime(),
                faultType.traits().contains(FaultType.Trait.LOSES_SILENTLY)
                        && occurrence.caller() != Caller.APPLICATION
                        && test.callsDirectly(
                                occurrence.member().adapter().traffic().libraryPackages()));
    }

    /** {@return whether the fault has come while the application or a client started} */
    public boolean isAtStart() {
        return occurrence.role() == RequestRole.STARTS;
    }

    /** {@return whether the fault outlasts the waits of a test} */
    public boolean lastsLong() {
        return faultType.has(FaultType.Trait.LASTS_LONG);
    }

    /** {@return whether the fault has come between a write and its answer} */
    public boolean withholdsAnswerToWrite() {
        return faultType.side() == FaultType.Side.AFTER && isWrite();
    }

    /** {@return whether the fault has come between a write and its server} */
    public boolean precedesWrite() {
        return faultType.side() == FaultType.Side.BEFORE && isWrite();
    }

    /** {@return whether a client gets an error for a call whose caller can be the test} */
    public boolean failsCall() {
        return isCall() && faultType.verdict().isPresent();
    }

    /** {@return whether the fault shows its harm only if other clients work while it lasts} */
    public boolean needsOtherWork() {
        return isOnlyOvertaken() || (lastsLong() && !faultType.has(FaultType.Trait.HOLDS_TEST));
    }

    /** {@return whether the fault only lets other clients overtake a request} */
    public boolean isOnlyOvertaken() {
        return faultType.name().equals(LateRequest.NAME);
    }

    /** {@return whether the fault kills, pauses or starts the application} */
    public boolean strikesApplication() {
        return !Collections.disjoint(
                faultType.traits(), Set.of(FaultType.Trait.NEEDS_INSTANCE, FaultType.Trait.HITS_CONTEXT));
    }

    private boolean isWrite() {
        return isCall() && occurrence.role() != RequestRole.READS;
    }

    private boolean isCall() {
        return !occurrence.isEffect()
                && Set.of(RequestRole.SENDS, RequestRole.WRITES, RequestRole.READS)
                        .contains(occurrence.role());
    }

    /** {@return whether the fault can also break the connections of other clients} */
    public boolean reachesOtherClients() {
        return Collections.disjoint(
                faultType.traits(), Set.of(FaultType.Trait.NEEDS_INSTANCE, FaultType.Trait.LEAVES_NO_TRACE));
    }

    /** {@return whether the fault can have broken the connection of a request} A server that refuses one send goes on to serve its client. */
    boolean mayHaveCutOff(EdgeRequest request) {
        boolean refusesSend = occurrence.role() == RequestRole.SENDS
                && faultType
                        .verdict()
                        .filter(Verdict.AnswerWithError.class::isInstance)
                        .isPresent();
        return reachesOtherClients()
                || (!refusesSend && occurrence.request().peer().equals(request.peer()));
    }

    /** {@return the part of the world that the fault has struck: the application, or the first node of a cluster or link} */
    public String part() {
        return strikesApplication() ? "application" : occurrence.system();
    }

    /** {@return whether the request is about a key, a znode or another subject with this name} */
    public boolean isAbout(String subject) {
        return occurrence.subjects().stream().anyMatch(known -> known.name().equals(subject));
    }

    /** {@return the names that the step of this occurrence has in a {@link StepLog}} */
    public List<String> steps() {
        return occurrence.stepNames();
    }
}
