package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import io.embeddedcluster.world.RunningCluster;
import io.embeddedcluster.world.World;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Adds clusters and their world to an application context. The customizer is a part of the key under which Spring caches contexts. So test classes with
 * equal clusters can share a context and its clusters.
 *
 * <p>The clusters and the world are the first beans that Spring creates, and so the last that it destroys.
 */
final class WorldCustomizer implements ContextCustomizer {

    private static final ThreadLocal<Long> NEXT_SEED = ThreadLocal.withInitial(() -> 0L);

    private final List<ContextSystem<?>> systems;

    WorldCustomizer(List<ContextSystem<?>> systems) {
        this.systems = List.copyOf(systems);
    }

    /** Gives the next world that this thread starts a seed, as the rerun of a chaos test needs it. */
    static void useSeedOnce(long seed) {
        NEXT_SEED.set(seed);
    }

    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        context.addApplicationListener(new WholeAtEnd(context, systems));
        MergedContextConfiguration above = configuration.getParent();
        if (above != null && above.getContextCustomizers().contains(this)) {
            return; // In a hierarchy of contexts, the topmost one has the clusters for all.
        }
        long seed = LiveNodes.seedFor(specs().stream()
                .map(ClusterSpec::seed)
                .filter(chosen -> chosen != 0)
                .findFirst()
                .orElseGet(NEXT_SEED::get));
        NEXT_SEED.remove();
        systems.forEach(system -> system.registerCluster(context, configuration, seed));
        ClusterBeans.register(context, World.class, () -> startWorld(context));
        systems.forEach(system -> system.registerBeans(context));
    }

    /** No bean of the application exists yet, so a fault can still hit the start. */
    private World startWorld(ConfigurableApplicationContext context) {
        JoinedWorld world = new JoinedWorld(
                systems.stream()
                        .<RunningCluster>map(system -> system.stored(context).cluster())
                        .toList(),
                List.of());
        Optional.ofNullable(context.getEnvironment().getProperty(HostedApplication.FAULT_AT_START))
                .map(ArmedFault.Aim::parse)
                .ifPresent(aim -> {
                    HostedApplication.leave();
                    Fault unusedFault =
                            world.faults().at(aim.moment()).onCall(aim.call()).inject(aim.fault());
                });
        Bridge.contextStarts(world);
        world.moments().announceStart(Optional.empty());
        return world;
    }

    private List<ClusterSpec<?>> specs() {
        return systems.stream().<ClusterSpec<?>>map(ContextSystem::spec).toList();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof WorldCustomizer world && world.specs().equals(specs());
    }

    @Override
    public int hashCode() {
        return specs().hashCode();
    }

    /**
     * Removes all faults and starts all stopped nodes before an application context is closed. Otherwise the context's listeners, which
     * leave their groups, would wait for a broker that a test has stopped. The event also comes from child contexts, which a test or the
     * application may close at any time.
     */
    private record WholeAtEnd(ConfigurableApplicationContext context, List<ContextSystem<?>> systems)
            implements ApplicationListener<ContextClosedEvent> {

        @Override
        @SuppressWarnings("ReferenceEquality") // only the same object counts
        public void onApplicationEvent(ContextClosedEvent closing) {
            if (closing.getApplicationContext() == context) {
                ClusterBeans.world(context)
                        .links()
                        .forEach(link -> link.faults().heal());
                systems.forEach(system -> system.stored(context).nodes().recover());
            }
        }
    }
}
