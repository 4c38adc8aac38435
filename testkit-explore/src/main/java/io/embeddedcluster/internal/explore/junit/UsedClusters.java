package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.edge.AnswerVerdict;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestRule;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.explore.plan.agenda.SuiteOrder;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.RunningClusters;
import io.embeddedcluster.internal.fault.RunningClusters.Member;
import io.embeddedcluster.internal.junit.StoredResource;
import io.embeddedcluster.internal.junit.TestWorlds;
import io.embeddedcluster.internal.moment.Occurrence;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor.Invocation;

/**
 * The undeclared clusters that an ordinary test has used, and its application.
 *
 * @param members each has got a request that is a moment
 * @param places as in {@link SuiteOrder.Candidate}
 */
record UsedClusters(List<Member> members, Optional<HostedApplication> application, Set<String> places) {
    static final UsedClusters NONE = new UsedClusters(List.of(), Optional.empty(), Set.of());

    private static final int MOST_PLACES = 200;
    private static final Namespace NAMESPACE = Namespace.create(UsedClusters.class);

    /** Notes the clusters that get requests, until it closes. Threading: any thread but an event loop. */
    static final class Watch implements AutoCloseable {
        private final Set<Member> used = ConcurrentHashMap.newKeySet();
        private final Set<String> places = ConcurrentHashMap.newKeySet();
        private final Queue<Runnable> removals = new ConcurrentLinkedQueue<>();

        Watch() {
            removals.add(RunningClusters.watch(this::add));
            RunningClusters.all().forEach(this::add);
        }

        private void add(Member member) {
            if (member.engine().capabilities().contains(NodeCapability.REQUEST_FAULTS)) {
                note(ClusterParts.of(member.cluster()), () -> used.add(member));
            } else {
                used.add(member);
            }
        }

        /** Notes the places of a cluster. An idle consumer of another test also asks for messages. */
        void note(ClusterParts cluster, Runnable whenUsed) {
            SystemTraffic traffic = cluster.traffic();
            RequestRule rule = new RequestRule() {
                @Override
                public AnswerVerdict onAnswer(EdgeRequest request) {
                    RequestRole role = traffic.role(request.api());
                    if (!request.isFromNode()
                            && role != RequestRole.NONE
                            && !(role == RequestRole.RECEIVES && request.isInVain())) {
                        whenUsed.run();
                        notePlace(request);
                    }
                    return AnswerVerdict.PASS;
                }
            };
            removals.add(cluster.engine().edges().install("the use of the cluster", _ -> rule));
        }

        private void notePlace(EdgeRequest request) {
            if (places.size() < MOST_PLACES) {
                places.add(request.api()
                        + request.subjects().stream()
                                .limit(1)
                                .map(subject -> Occurrence.general(subject.name()))
                                .toList());
            }
        }

        Set<String> places() {
            return Set.copyOf(places);
        }

        List<Member> members() {
            return List.copyOf(used);
        }

        @Override
        public void close() {
            for (Runnable removal = removals.poll(); removal != null; removal = removals.poll()) {
                removal.run();
            }
        }
    }

    /** Begins to watch the setup of a class or of a test, unless this has begun. The next test method ends the watch. */
    static void watchSetUp(ExtensionContext context) {
        ExtensionContext.Store store = context.getStore(NAMESPACE);
        store.getOrComputeIfAbsent(context.getUniqueId(), any -> {
            Watch watch = new Watch();
            store.put(watch, new StoredResource(watch));
            return watch;
        });
    }

    private static List<Member> endSetUp(ExtensionContext test) {
        List<Watch> watches = Stream.iterate(
                        test, Objects::nonNull, context -> context.getParent().orElse(null))
                .flatMap(context -> Stream.ofNullable(test.getStore(NAMESPACE).get(context.getUniqueId(), Watch.class)))
                .toList();
        watches.forEach(Watch::close);
        return watches.stream().flatMap(watch -> watch.members().stream()).toList();
    }

    /** Executes a test method, and notes what it uses. If the method uses no cluster, its application can have done all its work in the setup. */
    static void watch(Invocation<Void> test, ExtensionContext context) throws Throwable {
        Watch watch = new Watch();
        TestWorlds.declarations(context).stream()
                .flatMap(declaration -> declaration.runningCluster().stream())
                .map(ClusterParts::of)
                .filter(cluster -> cluster.engine().capabilities().contains(NodeCapability.REQUEST_FAULTS))
                .forEach(cluster -> watch.note(cluster, () -> {}));
        List<Member> ofSetUp = endSetUp(context);
        if (!RunningClusters.all().isEmpty()) {
            JunitWorkers.startEarly(context);
        }

        try (watch) {
            test.proceed();
        } finally {
            List<Member> used = new ArrayList<>(watch.members());
            if (!TestWorlds.declarations(context).isEmpty()) {
                used.removeIf(UsedClusters::isDatabase);
            } else if (used.stream().allMatch(UsedClusters::isDatabase)) {
                used.addAll(ofSetUp);
            }
            context.getStore(NAMESPACE)
                    .put(UsedClusters.class, new UsedClusters(used, HostedApplication.ofThisThread(), watch.places()));
        }
    }

    private static boolean isDatabase(Member member) {
        return member.engine().isAutomatic();
    }

    /** {@return what the method of a test has used; nothing if {@link #watch} has not executed it} */
    static UsedClusters of(ExtensionContext test) {
        return Objects.requireNonNullElse(test.getStore(NAMESPACE).get(UsedClusters.class, UsedClusters.class), NONE);
    }

    boolean hasOnlyDatabases() {
        return !members.isEmpty() && members.stream().allMatch(UsedClusters::isDatabase);
    }

    /** {@return the ways in which the runs can treat these clusters, the best way first} Ask when the class of the test has ended. */
    List<UndeclaredWorld.Mode> modes() {
        if (hasOnlyDatabases()) {
            return List.of(UndeclaredWorld.Mode.DATABASES);
        }
        List<Member> lasting = members.stream()
                .filter(member -> !isDatabase(member))
                .filter(RunningClusters.all()::contains)
                .toList();
        if (lasting.isEmpty()) {
            return List.of(members.isEmpty() ? UndeclaredWorld.Mode.IGNORED : UndeclaredWorld.Mode.ONLY_NEW);
        }
        return lasting.stream().anyMatch(UndeclaredWorld::canRenew)
                ? List.of(UndeclaredWorld.Mode.RENEWED, UndeclaredWorld.Mode.KEPT)
                : List.of(UndeclaredWorld.Mode.KEPT);
    }
}
