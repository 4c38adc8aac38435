package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.bridge.Bridge;
import io.embeddedcluster.internal.bridge.WorldCollector;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/** Finds the systems of a test, and keeps its world in JUnit's store. Threading: any thread. */
public final class TestWorlds {

    private static final Namespace NAMESPACE = Namespace.create(TestWorlds.class);

    /** By the name of the annotation. JUnit creates the extension of a system before it runs a test with the annotation. */
    private static final Map<String, ClusterSystem<?, ?>> SYSTEMS = new ConcurrentSkipListMap<>();

    /** A context also sees the entries of its parents, so the key contains the owner. */
    private record Key(String owner) {}

    /** Wraps the world, so that JUnit does not close it twice. */
    private record Kept(JoinedWorld world) {}

    private TestWorlds() {}

    static void register(ClusterSystem<?, ?> system) {
        SYSTEMS.putIfAbsent(system.annotation().getName(), system);
    }

    /** {@return whether this system is the first system of a test or class} */
    static boolean beginsWith(ClusterSystem<?, ?> system, ExtensionContext context) {
        return declarations(context).stream()
                .limit(1)
                .anyMatch(first -> first.system().annotation() == system.annotation());
    }

    /** {@return the declarations of the clusters of a test or class, always in the same order} */
    public static List<ClusterDeclaration<?>> declarations(ExtensionContext context) {
        return SYSTEMS.values().stream()
                .<ClusterDeclaration<?>>flatMap(system -> ClusterDeclaration.findAll(system, context).stream())
                .toList();
    }

    /** {@return the world of a test or class that declares a cluster; starts the clusters if they do not run yet} */
    public static JoinedWorld of(ExtensionContext context) {
        return find(context).orElseGet(() -> {
            List<RunningCluster> clusters = declarations(context).stream()
                    .<RunningCluster>map(ClusterDeclaration::cluster)
                    .toList();
            JoinedWorld world = new JoinedWorld(clusters, links(context));
            nearest(context).ifPresent(world::runInside);
            context.getStore(NAMESPACE).put(new Key(context.getUniqueId()), new Kept(world));
            context.getStore(NAMESPACE).put(new Object(), new StoredResource(world));
            return world;
        });
    }

    /** Takes the clusters and clients out of the static fields of a class. */
    public static void emptyStaticFields(ExtensionContext ofClass) {
        for (ClusterDeclaration<?> declaration : declarations(ofClass)) {
            ClusterFields marked = new ClusterFields(declaration.system());
            marked.ofClass(ofClass.getRequiredTestClass(), ofClass).forEach(field -> marked.clear(field, null));
        }
    }

    private static Optional<JoinedWorld> find(ExtensionContext context) {
        return Optional.ofNullable(context.getStore(NAMESPACE).get(new Key(context.getUniqueId()), Kept.class))
                .map(Kept::world);
    }

    private static Optional<JoinedWorld> nearest(ExtensionContext context) {
        return find(context).or(() -> context.getParent().flatMap(TestWorlds::nearest));
    }

    /** {@return the links of a test, of the classes around it, and of the owner of its running clusters} */
    static List<RunningCluster> links(ExtensionContext context) {
        Stream<RunningCluster> ofOwner = declarations(context).stream()
                .filter(declaration -> declaration.otherOwner().isPresent()
                        && declaration.runningCluster().isPresent())
                .limit(1)
                .flatMap(declaration -> declaration.otherOwner().orElseThrow().links(context).stream());
        Stream<RunningCluster> ofContexts = nearest(context).stream().flatMap(world -> world.links().stream());
        return Stream.concat(ofOwner, ofContexts)
                .distinct()
                .filter(link -> !ClusterParts.of(link).engine().isClosed())
                .toList();
    }

    /** {@return the world of the present run of the switch, or the world that a test without annotations has made itself} */
    static Optional<JoinedWorld> undeclared(ExtensionContext test) {
        return Bridge.undeclaredRun()
                .flatMap(WorldCollector::world)
                .or(() -> JoinedWorld.lastOfUser()
                        .filter(any -> test.getTestMethod().isPresent()
                                && declarations(test).isEmpty()));
    }
}
