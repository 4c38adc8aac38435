package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.FaultType;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The kinds of moments that no server sees, because a client is between its calls. The name of a constant begins the names of its moments. Each
 * fault with {@link FaultType.Trait#NEEDS_NO_REQUEST} can come there, but holds no request. An exploration plans these faults if its runs without faults
 * have the state.
 */
public enum ClientState {
    // Reference faults-by-name#faults-at-the-start-and-in-idle-time: An exploration injects faults while your
    // application has nothing to do. At this moment, named `IDLE_TIME`, it tries `kill-instance-before`,
    // `restart-server-before`, `expire-session-before`, `outage`, `long-outage` and `outage-of-client`.
    /** A client has been silent for some time. */
    IDLE_TIME;

    /**
     * Begins to watch the clients, and returns a function that ends this.
     *
     * @param entered gets the last request of each client that enters this state
     */
    private Runnable watch(Moments moments, Consumer<Occurrence> entered) {
        return switch (this) {
            case IDLE_TIME -> IdleClients.watch(moments, entered);
        };
    }

    /** Shows a listener some of the states, and returns a function that ends this. A watch can cost a worker its jumps. */
    static Runnable show(Predicate<ClientState> isWanted, Moments.Listener listener, Moments moments) {
        List<Runnable> ends = Stream.of(values())
                .filter(isWanted)
                .map(state -> state.watch(moments, last -> listener.besideWork(last.in(state))))
                .toList();
        return () -> ends.forEach(Runnable::run);
    }

    /** {@return whether the name of a state has this text} */
    public static boolean anyHasInName(String part) {
        return Stream.of(values()).anyMatch(state -> state.name().contains(part));
    }
}
