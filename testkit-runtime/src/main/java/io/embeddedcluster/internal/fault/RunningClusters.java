package io.embeddedcluster.internal.fault;

import io.embeddedcluster.internal.config.JvmSettings;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * The clusters of this JVM that no annotation has declared, with the links and applications of {@code World.of}. An exploration finds them here.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class RunningClusters {
    private static final List<Member> ALL = new CopyOnWriteArrayList<>();
    private static final List<Watcher> WATCHERS = new CopyOnWriteArrayList<>();

    /**
     * One cluster, link or application.
     *
     * @param isLink whether it is a link or an application
     */
    public record Member(RunningCluster cluster, boolean isLink) {
        /** {@return what runs its nodes} */
        public Engine engine() {
            return ClusterParts.of(cluster).engine();
        }
    }

    /** Threading: the thread that starts or closes a member. */
    public interface Watcher {
        /** A member has started. */
        void hasStarted(Member member);

        /** {@return whether the watcher takes the closing of a member over, to run it later} */
        default boolean defers(Engine engine, Runnable closing) {
            return false;
        }
    }

    private RunningClusters() {}

    /** {@return the same cluster, which has just started} */
    public static <C extends RunningCluster> C add(C cluster) {
        add(new Member(cluster, false));
        return cluster;
    }

    /** Adds a member that has just started. */
    public static void add(Member member) {
        try {
            OtherTestFrameworks.check(
                    JvmSettings::value,
                    Stream.of(new Throwable().getStackTrace()).map(StackTraceElement::getClassName));
        } catch (IllegalArgumentException | IllegalStateException refusal) {
            member.cluster().close();
            throw refusal;
        }
        ALL.add(member);
        WATCHERS.forEach(watcher -> watcher.hasStarted(member));
    }

    /** Removes a cluster that an annotation has declared. */
    @SuppressWarnings("ReferenceEquality") // only the same object counts
    public static void forget(RunningCluster cluster) {
        ALL.removeIf(member -> member.cluster() == cluster);
    }

    /** {@return the members that run, oldest first} */
    public static List<Member> all() {
        return List.copyOf(ALL);
    }

    /** {@return a function that removes the watcher} */
    public static Runnable watch(Watcher watcher) {
        WATCHERS.add(watcher);
        return () -> WATCHERS.remove(watcher);
    }

    /** Runs the closing of an engine, unless a watcher defers it. */
    @SuppressWarnings("ReferenceEquality") // only the same object counts
    static void close(Engine engine, Runnable closing) {
        Runnable ending = () -> {
            ALL.removeIf(member -> member.engine() == engine);
            closing.run();
        };
        if (WATCHERS.stream().noneMatch(watcher -> watcher.defers(engine, ending))) {
            ending.run();
        }
    }
}
