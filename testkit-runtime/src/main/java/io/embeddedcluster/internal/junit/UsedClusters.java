package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemAdapter;
import io.embeddedcluster.internal.edge.AnswerVerdict;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestRule;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.RunningClusters;
import io.embeddedcluster.internal.fault.RunningClusters.Member;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor.Invocation;

/**
 * The undeclared clusters that the method of an ordinary test has used, and its application.
 *
 * @param members each has got a request that is a moment
 */
record UsedClusters(List<Member> members, Optional<HostedApplication> application) {
    static final UsedClusters NONE = new UsedClusters(List.of(), Optional.empty());

    private static final Namespace NAMESPACE = Namespace.create(UsedClusters.class);

    /** Executes a test method, and notes what it uses. */
    static void watch(Invocation<Void> test, ExtensionContext context) throws Throwable {
        Set<Member> used = ConcurrentHashMap.newKeySet();
        List<Runnable> removals = new CopyOnWriteArrayList<>();
        RunningClusters.Watcher watcher = member -> {
            if (member.engine().isAutomatic()) {
                return;
            }
            if (member.engine().capabilities().contains(NodeCapability.REQUEST_FAULTS)) {
                removals.add(member.engine().edges().install("the use of the cluster", node -> noting(member, used)));
            } else {
                used.add(member);
            }
        };
        removals.add(RunningClusters.watch(watcher));
        RunningClusters.all().forEach(watcher::hasStarted);
        try {
            test.proceed();
        } finally {
            removals.forEach(Runnable::run);
            context.getStore(NAMESPACE)
                    .put(UsedClusters.class, new UsedClusters(List.copyOf(used), HostedApplication.ofThisThread()));
        }
    }

    /** An idle consumer of another test also asks for messages. */
    private static RequestRule noting(Member member, Set<Member> used) {
        SystemAdapter adapter = ClusterParts.of(member.cluster()).adapter();
        return new RequestRule() {
            @Override
            public AnswerVerdict onAnswer(EdgeRequest request) {
                RequestRole role = adapter.role(request.api());
                if (!request.isFromNode()
                        && role != RequestRole.NONE
                        && !(role == RequestRole.RECEIVES && request.isInVain())) {
                    used.add(member);
                }
                return AnswerVerdict.PASS;
            }
        };
    }

    /** {@return what the method of a test has used; nothing if {@link #watch} has not executed it} */
    static UsedClusters of(ExtensionContext test) {
        return Objects.requireNonNullElse(test.getStore(NAMESPACE).get(UsedClusters.class, UsedClusters.class), NONE);
    }

    /** {@return the ways in which the runs can treat these clusters, the best way first} Ask when the class of the test has ended. */
    List<UndeclaredRun.Mode> modes() {
        List<Member> lasting =
                members.stream().filter(RunningClusters.all()::contains).toList();
        if (lasting.isEmpty()) {
            return List.of(members.isEmpty() ? UndeclaredRun.Mode.IGNORED : UndeclaredRun.Mode.ONLY_NEW);
        }
        return lasting.stream().anyMatch(UndeclaredRun::canRenew)
                ? List.of(UndeclaredRun.Mode.RENEWED, UndeclaredRun.Mode.KEPT)
                : List.of(UndeclaredRun.Mode.KEPT);
    }
}
