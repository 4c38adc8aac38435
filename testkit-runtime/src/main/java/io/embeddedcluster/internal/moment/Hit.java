package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.source.CallLine;
import io.embeddedcluster.internal.source.TestStack;
import io.embeddedcluster.world.Instance;
import java.io.Serializable;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A fault that has come, as plain data.
 *
 * @param fault the name of the fault
 * @param story what has happened, in one sentence
 * @param line of the application; null if it is not known
 * @param micros the time on the clock of the world
 * @param nanos the time as {@link System#nanoTime} has it
 * @param wasTestInClient whether the test method itself has called a client of this system at that time; known only for a silent loss
 */
public record Hit(
        String fault,
        Set<FaultType.Trait> traits,
        Reply reply,
        SeenCall call,
        String story,
        @Nullable CallLine line,
        long micros,
        long nanos,
        boolean wasTestInClient)
        implements Serializable {

    /** The reply that the client gets for its request. */
    public enum Reply {
        /** The request, the response or the effect only waits. */
        USUAL,
        ERROR,
        /** The request or its connection is lost. */
        NONE
    }

    static Hit now(FaultType faultType, Occurrence occurrence, ArmedFault.Aim aim, Moments moments, TestStack test) {
        String side = faultType.side() == FaultType.Side.BEFORE ? "just before " : "just after ";
        String story = (occurrence.role() == RequestRole.BETWEEN_CALLS ? "during " : side) + occurrence.describe(aim)
                + ", "
                + faultType
                        .story()
                        .replace("{node}", occurrence.node())
                        .replace(
                                "{instance}",
                                occurrence.instance().map(Instance::name).orElse(""));
        return new Hit(
                faultType.name(),
                new TreeSet<>(faultType.traits()),
                faultType
                        .verdict()
                        .map(verdict -> verdict instanceof Verdict.AnswerWithError ? Reply.ERROR : Reply.NONE)
                        .orElse(Reply.USUAL),
                occurrence.seen(),
                story,
                moments.callers().lineOf(occurrence.request()).orElse(null),
                moments.members().get(0).engine().journal().nowMicros(),
                System.nanoTime(),
                faultType.has(FaultType.Trait.LOSES_SILENTLY)
                        && test.callsDirectly(occurrence.member().traffic().libraryPackages()));
    }

    /** {@return whether the fault has this trait} */
    public boolean has(FaultType.Trait trait) {
        return traits.contains(trait);
    }

    /** {@return whether the fault has come while the application or a client started} */
    public boolean isAtStart() {
        return call.role() == RequestRole.STARTS;
    }

    /** {@return whether the fault outlasts the waits of a test} */
    public boolean lastsLong() {
        return has(FaultType.Trait.LASTS_LONG);
    }

    /** {@return whether the fault has come between a write and its answer} */
    public boolean withholdsAnswerToWrite() {
        return call.side() == FaultType.Side.AFTER && isWrite();
    }

    /** {@return whether the fault has come between a write and its server} */
    public boolean precedesWrite() {
        return call.side() == FaultType.Side.BEFORE && isWrite();
    }

    /** {@return whether a client gets an error for a call whose caller can be the test} */
    public boolean failsCall() {
        return isCall() && reply != Reply.USUAL;
    }

    /** {@return whether the fault keeps the answer to a read from its client, or takes its server away} */
    public boolean failsRead() {
        return call.role() == RequestRole.READS && (failsCall() || reachesOtherClients()) && !strikesApplication();
    }

    /** {@return whether the fault shows its harm only if other clients work while it lasts} */
    public boolean needsOtherWork() {
        return isOnlyOvertaken() || (lastsLong() && !has(FaultType.Trait.HOLDS_TEST));
    }

    /** {@return whether the fault only lets other clients overtake a request} */
    public boolean isOnlyOvertaken() {
        return fault.equals(LateRequest.NAME) || fault.equals(ContextDeployments.SECOND_REPLICA);
    }

    /** {@return whether the fault kills, pauses, stalls or starts the application} */
    public boolean strikesApplication() {
        return !Collections.disjoint(
                traits,
                Set.of(FaultType.Trait.NEEDS_INSTANCE, FaultType.Trait.HITS_CONTEXT, FaultType.Trait.STALLS_THREAD));
    }

    /** {@return whether the fault ends the application without a shutdown} */
    public boolean killsApplication() {
        return strikesApplication() && (fault.startsWith("kill-") || fault.equals(ContextDeployments.REPLACEMENT));
    }

    private boolean isWrite() {
        return isCall() && call.role() != RequestRole.READS;
    }

    private boolean isCall() {
        return call.target() != SeenCall.Target.NO_NODE
                && Set.of(RequestRole.SENDS, RequestRole.WRITES, RequestRole.READS)
                        .contains(call.role());
    }

    /** {@return whether the fault can also break the connections of other clients} */
    public boolean reachesOtherClients() {
        return Collections.disjoint(traits, Set.of(FaultType.Trait.NEEDS_INSTANCE, FaultType.Trait.LEAVES_NO_TRACE));
    }

    /** {@return whether the fault can have broken the connection of another call} A server that refuses one send goes on to serve its client. */
    public boolean mayHaveCutOff(SeenCall other) {
        boolean refusesSend = call.role() == RequestRole.SENDS && reply == Reply.ERROR;
        return reachesOtherClients() || (!refusesSend && call.peer().equals(other.peer()));
    }

    /** {@return the part of the world that the fault has struck: the application, or the first node of a cluster or link} */
    public String part() {
        return strikesApplication() ? "application" : call.system();
    }

    /** {@return whether the request is about a key, a znode or another subject with this name} */
    public boolean isAbout(String subject) {
        return call.subjects().stream().anyMatch(known -> known.name().equals(subject));
    }
}
