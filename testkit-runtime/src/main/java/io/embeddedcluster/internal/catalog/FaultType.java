package io.embeddedcluster.internal.catalog;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One thing that production can do to an application. An exploration aims it at a moment, and a schedule draws a subject for it.
 * Without a verdict, the request, response or effect waits until the action releases it or ends.
 *
 * @param name as users type it
 * @param rank an exploration tries low ranks first; 1 to 9
 * @param story what has happened, in the past tense; {@code {node}} and {@code {instance}} stand for names
 * @param apis the requests at which it can happen, or {@link #EFFECT}
 * @param requests narrows {@code apis} down to single requests; any thread
 * @param verdict must suit the side
 * @param action runs on a thread of its own, and undoes all that it has done before it ends
 * @param draw empty if no schedule has this fault
 */
public record FaultType(
        String name,
        Side side,
        int rank,
        String story,
        Predicate<String> apis,
        Predicate<EdgeRequest> requests,
        Optional<Verdict> verdict,
        Optional<Consumer<FaultContext>> action,
        Set<Trait> traits,
        Optional<Draw> draw) {

    /** Stands for the name of the request if the moment is an effect of the application. */
    public static final String EFFECT = "EFFECT";

    /** The same if an instance or an application context is about to start. */
    public static final String START = "START";

    /** Only some deployments can meet these faults, so a plan has them only if the user asks for them. */
    public static final List<String> ON_REQUEST =
            List.of("read-only", "second-replica", "lose-data", "replace-context", "unreadable-record");

    /** When the fault comes. */
    public enum Side {
        /** The server has not seen the request yet, or the effect has not happened yet. */
        BEFORE,
        /** The server has served the request and not answered yet, or the effect has just happened. */
        AFTER
    }

    /** A property of a fault that an exploration must know. */
    public enum Trait {
        /** The moment must belong to an instance of an application. */
        NEEDS_INSTANCE,
        /** The fault hits the application that a framework runs for the test. */
        HITS_CONTEXT,
        /** Even a correct sender can lose or double a message. So the fault spares the messages that the test sends to the application. */
        SPARES_INPUT,
        /** The client gets no error, although its write is lost. So a failure does not count if the write was the test's own call. */
        LOSES_SILENTLY,
        /** The server loses all its data. So a failure counts only if the application never works again. */
        LOSES_DATA,

        /** The fault adds a message before the input of the test. So a failure counts only if the application stops, or loses other messages. */
        ADDS_INPUT,

        /** Servers, members and sessions stay as they are, so nothing has to recover. */
        LEAVES_NO_TRACE,
        /** No client that lives on loses its connection or its channel. */
        NEEDS_NO_RECONNECT,
        /** The first occurrence shows as much as a later one, and it comes however the client batches its messages. So it is tried first. */
        SUITS_FIRST_CALL,
        /**
         * Only a client with a cold cache makes the request, and this client cannot work without the answer. So a plan does not postpone the fault at a read,
         * and a search tries it again after a restart of the application.
         */
        SUITS_COLD_CACHE,
        /** The fault can also come while a client starts. */
        SUITS_START,
        /** The fault can also come between the calls of a client, as in its idle time. Its {@code apis} do not count there. */
        NEEDS_NO_REQUEST,
        /** The fault outlasts the waits of a test. So an exploration needs skipped time for it, and stops the clock of these waits. */
        LASTS_LONG,
        /** The test must not go on with its own work during this long fault, because no client can work, or because its next step could overtake this step. */
        HOLDS_TEST,
        /** The calling thread stands still. At a request, only the agent knows this thread. */
        STALLS_THREAD,
        /** The fault shows something new only if another thread of the application works meanwhile. Otherwise a plan lacks it. */
        NEEDS_RIVAL,
        /** The held write runs at once if its server can keep it from committing, so that it holds its locks meanwhile. */
        HOLDS_COMMIT,
        /** The fault comes at the requests to the other members of the world, and at no request to its own system. */
        AT_OTHER_SYSTEMS,
        /** Only a plan in real time has this fault, because there a longer fault can use up the wait of a test. */
        ONLY_IN_REAL_TIME,

        /** The fault has no moment. */
        ONLY_IN_SCHEDULES
    }

    /**
     * How a schedule aims a fault.
     *
     * @param kind the name of the fault in a schedule
     * @param subject what the fault needs, as in {@code an open transaction}
     * @param attempt injects the fault into a subject that the random numbers select; returns empty if the cluster has no subject at present
     */
    public record Draw(ApplicationFault kind, String subject, Function<RandomGenerator, Optional<Begun>> attempt) {}

    /** {@return a fault before a request or an effect, which does nothing yet} */
    public static FaultType before(String name, int rank, String story, Predicate<String> apis) {
        return new FaultType(
                name,
                Side.BEFORE,
                rank,
                story,
                apis,
                any -> true,
                Optional.empty(),
                Optional.empty(),
                Set.of(),
                Optional.empty());
    }

    /** {@return a fault after a request or an effect, which does nothing yet} */
    public static FaultType after(String name, int rank, String story, Predicate<String> apis) {
        return new FaultType(
                name,
                Side.AFTER,
                rank,
                story,
                apis,
                any -> true,
                Optional.empty(),
                Optional.empty(),
                Set.of(),
                Optional.empty());
    }

    /** {@return a fault that only {@link #scheduledAs} can aim} */
    public static FaultType withoutMoment(String name) {
        return before(name, 9, "", anyOf()).with(Trait.ONLY_IN_SCHEDULES);
    }

    /** {@return the words of a story for all these nodes, which are the cluster of a request} The other clusters of a world stay unharmed. */
    public static String wholeCluster(List<?> nodes) {
        return nodes.size() > 1 ? "the cluster of {node}" : "{node}";
    }

    /** {@return a test for these names of requests} */
    public static Predicate<String> anyOf(String... apis) {
        return Set.of(apis)::contains;
    }

    /** {@return this fault for only some of the requests with its names} */
    public FaultType onlyAt(Predicate<EdgeRequest> some) {
        return new FaultType(name, side, rank, story, apis, some, verdict, action, traits, draw);
    }

    /** {@return this fault with a verdict} */
    public FaultType decides(Verdict decision) {
        return new FaultType(name, side, rank, story, apis, requests, Optional.of(decision), action, traits, draw);
    }

    /** {@return this fault with an action} */
    public FaultType does(Consumer<FaultContext> steps) {
        return new FaultType(name, side, rank, story, apis, requests, verdict, Optional.of(steps), traits, draw);
    }

    /** {@return this fault with further traits} */
    public FaultType with(Trait... further) {
        Set<Trait> all = Stream.concat(traits.stream(), Stream.of(further)).collect(Collectors.toUnmodifiableSet());
        return new FaultType(name, side, rank, story, apis, requests, verdict, action, all, draw);
    }

    /** {@return whether the fault has this trait} */
    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** {@return this fault with a {@link Draw}} */
    public FaultType scheduledAs(
            ApplicationFault kind, String subject, Function<RandomGenerator, Optional<Begun>> attempt) {
        return new FaultType(
                name,
                side,
                rank,
                story,
                apis,
                requests,
                verdict,
                action,
                traits,
                Optional.of(new Draw(kind, subject, attempt)));
    }
}
