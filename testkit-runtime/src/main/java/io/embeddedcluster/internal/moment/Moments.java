package io.embeddedcluster.internal.moment;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.application.ApplicationEngine;
import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.application.StartWatcher;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.edge.AnswerVerdict;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.edge.RequestRule;
import io.embeddedcluster.internal.edge.RequestSubject;
import io.embeddedcluster.internal.edge.RequestVerdict;
import io.embeddedcluster.internal.edge.Verdict;
import io.embeddedcluster.internal.effect.EffectWatcher;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.journal.Wakeups;
import io.embeddedcluster.internal.source.TestStack;
import io.embeddedcluster.world.Instance;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Shows listeners each occurrence of a moment in one world, and knows when the application has last made progress. It costs nothing until the first
 * listener comes.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class Moments implements AutoCloseable {

    /** Sees the occurrences. Threading: event loops, and the threads of the application. */
    public interface Listener {
        /** {@return what happens to the request or response; for an effect, the listener itself lets the thread wait} */
        Optional<Verdict> at(Occurrence occurrence);

        /** As {@link #at}, for a start or for a {@link ClientState}. */
        default Optional<Verdict> besideWork(Occurrence occurrence) {
            return Optional.empty();
        }

        /** As {@link StartWatcher#awaitFaultsSince}. */
        default boolean awaitFaultOfStart(long sinceNanos) {
            return false;
        }

        /** A server has answered with nothing, as it does if a lock is taken or a queue is empty. This is no moment. */
        default void inVain(Occurrence request) {}

        /** The world begins to watch a member, such as a database that the test has just started. Threading: any thread but an event loop. */
        default void joins(ClusterParts member) {}

        /** As {@link EffectWatcher#judge}. */
        default List<Finding> judge(Supplier<List<Finding>> check) {
            return check.get();
        }
    }

    private final Supplier<List<ClusterParts>> members;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final List<ApplicationEngine> applications = new CopyOnWriteArrayList<>();
    private final Map<ClusterParts, Runnable> watched = new LinkedHashMap<>();
    private final AtomicLong longestGapNanos = new AtomicLong();
    private final AtomicLong progressCount = new AtomicLong();
    private volatile long progressNanos = System.nanoTime();
    private volatile Optional<TestStack> starterOfContext = Optional.empty();
    private volatile boolean hasEffects;
    private volatile Optional<Occurrence> lastReceipt = Optional.empty();
    private Optional<Runnable> effectWatch = Optional.empty();
    private volatile Optional<HostedApplication> killableContext = Optional.empty();
    private volatile boolean hasLookedForContext;
    private volatile Optional<ContextDeployments> deployments = Optional.empty();
    private volatile CallerSource callers = CallerSource.NONE;

    /** @param members of the world; the first member keeps the effects */
    public Moments(Supplier<List<ClusterParts>> members) {
        this.members = members;
    }

    /** {@return the members of the world} */
    public List<ClusterParts> members() {
        return members.get();
    }

    /** {@return the applications of the world; empty before the first listener} */
    public List<ApplicationEngine> applications() {
        return applications;
    }

    /** {@return the application of a framework, if a fault can kill it} The first call must come from the thread of the test. */
    public Optional<HostedApplication> killableContext() {
        if (!hasLookedForContext) {
            killableContext = HostedApplication.ofThisThread()
                    .filter(application -> application.obstacle().isEmpty());
            hasLookedForContext = true;
        }
        return killableContext;
    }

    /** Takes the application of the test that this thread executes for {@link #deployments}. A world can outlive its test. */
    void lookForDeployments() {
        deployments = HostedApplication.ofThisThread()
                .filter(HostedApplication::isRunning)
                .map(application -> new ContextDeployments(this, application));
    }

    Optional<ContextDeployments> deployments() {
        return deployments;
    }

    /** Lets a source say from now on whose call each request is, and returns a function that brings the former source back. */
    public Runnable use(CallerSource next) {
        CallerSource former = callers;
        callers = next;
        members().forEach(next::watch);
        return () -> callers = former;
    }

    CallerSource callers() {
        return callers;
    }

    /** Shows a listener the requests, the effects and the starts, and returns a function that removes it. */
    public synchronized Runnable listen(Listener listener) {
        listeners.add(listener);
        if (effectWatch.isEmpty()) {
            ClusterParts first = members().get(0);
            progressNanos = System.nanoTime();
            effectWatch = Optional.of(first.engine().effects().watch(new OfEffects(first)));
        }
        membersChanged();
        return () -> listeners.remove(listener);
    }

    /** As {@link #listen}, but also for each {@link ClientState}. */
    public Runnable listenToAll(Listener listener) {
        List<Runnable> removals = List.of(listen(listener), ClientState.show(any -> true, listener, this));
        return () -> removals.forEach(Runnable::run);
    }

    /** {@return the faults that wait for their moment, or have met it, and are not closed} */
    Stream<ArmedFault> armedFaults() {
        return listeners.stream().filter(ArmedFault.class::isInstance).map(ArmedFault.class::cast);
    }

    /** Watches the links and applications that the world has got since the last call. */
    public synchronized void membersChanged() {
        if (effectWatch.isPresent()) {
            members().forEach(member -> watched.computeIfAbsent(member, this::watch));
        }
    }

    private Runnable watch(ClusterParts member) {
        callers.watch(member);
        listeners.forEach(listener -> listener.joins(member));
        if (member.engine() instanceof ApplicationEngine application) {
            applications.add(application);
            application.watchStarts(new OfStarts());
        }
        return member.engine().capabilities().contains(NodeCapability.REQUEST_FAULTS)
                ? member.engine().edges().install("moments", node -> new Requests(member, node))
                : () -> {};
    }

    /** {@return the time since the last effect; in a test without effects, since the last request that has moved data} */
    public Duration sinceProgress() {
        return Duration.ofNanos(System.nanoTime() - progressNanos);
    }

    /** {@return the longest time without progress so far} */
    public Duration longestGap() {
        return Duration.ofNanos(Math.max(longestGapNanos.get(), sinceProgress().toNanos()));
    }

    /** {@return how many members and sessions the servers know} */
    public int population() {
        return members().stream()
                .mapToInt(member -> member.recovery().population())
                .sum();
    }

    /** {@return whether the clients have shared out their work} */
    boolean isCalm() {
        return members().stream().allMatch(member -> member.recovery().isCalm());
    }

    /** {@return whether this many members and sessions are there, and have shared out their work} */
    public boolean areBack(int population) {
        return population() >= population && isCalm();
    }

    /** {@return how long the clients of the slowest system wait before they connect again} */
    public Duration reconnectPause() {
        return members().stream()
                .map(member -> member.traffic().reconnectPause())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** {@return how often the application has made progress} */
    long progressCount() {
        return progressCount.get();
    }

    /** Forgets the times of the setup of a test. */
    public void beginTest() {
        progressNanos = System.nanoTime();
        longestGapNanos.set(0);
    }

    /** {@return the last occurrence in which a client has got messages} */
    Optional<Occurrence> lastReceipt() {
        return lastReceipt;
    }

    /** {@return the instance that has sent a request to a node} Threading: any thread. */
    Optional<Instance> behind(String node, EdgeRequest request) {
        return applications.stream()
                .flatMap(application -> application.behind(node, request.peer()).stream())
                .findFirst();
    }

    /** An instance or an application context is about to start on this thread. */
    public void announceStart(Optional<Instance> instance) {
        starterOfContext = instance.isEmpty() ? Optional.of(new TestStack()) : Optional.empty();
        EdgeRequest none = new EdgeRequest(FaultType.START, "", "", 0, new TreeSet<>(), false);
        show(new Occurrence(members().get(0), "", none, RequestRole.STARTS, FaultType.Side.BEFORE, instance));
    }

    /** {@return whether a thread is busy with the start of an application context} */
    boolean isContextLoading() {
        return starterOfContext.filter(TestStack::loadsContext).isPresent();
    }

    /** {@return the {@link SystemTraffic#libraryPackages} of all members} */
    public List<String> libraryPackages() {
        return members().stream()
                .flatMap(member -> member.traffic().libraryPackages().stream())
                .toList();
    }

    private void progress() {
        progressCount.incrementAndGet();
        longestGapNanos.accumulateAndGet(sinceProgress().toNanos(), Math::max);
        progressNanos = System.nanoTime();
        Wakeups.raise();
    }

    /** Each listener sees each occurrence, so that all of them count alike. */
    private Optional<Verdict> show(Occurrence occurrence) {
        return listeners.stream()
                .map(listener -> occurrence.isWork() ? listener.at(occurrence) : listener.besideWork(occurrence))
                .toList()
                .stream()
                .flatMap(Optional::stream)
                .findFirst();
    }

    @Override
    public synchronized void close() {
        watched.values().forEach(Runnable::run);
        effectWatch.ifPresent(Runnable::run);
    }

    private final class Requests implements RequestRule {
        private final ClusterParts member;
        private final SystemTraffic traffic;
        private final String node;

        /** The requests that a fault has refused. Some servers send the error as an answer, but they have not served the request. */
        private final Set<EdgeRequest> refused = Collections.newSetFromMap(new IdentityHashMap<>());

        Requests(ClusterParts member, String node) {
            this.member = member;
            this.traffic = member.traffic();
            this.node = node;
        }

        @Override
        public RequestVerdict onRequest(EdgeRequest request) {
            Optional<Verdict> verdict = ask(request, FaultType.Side.BEFORE);
            if (verdict.filter(Verdict.AnswerWithError.class::isInstance).isPresent()) {
                refused.add(request);
            }
            return verdict.map(RequestVerdict.class::cast).orElse(RequestVerdict.PASS);
        }

        @Override
        public AnswerVerdict onAnswer(EdgeRequest request) {
            if (!refused.isEmpty() && refused.remove(request)) {
                return AnswerVerdict.PASS;
            }
            return ask(request, FaultType.Side.AFTER)
                    .map(AnswerVerdict.class::cast)
                    .orElse(AnswerVerdict.PASS);
        }

        private Optional<Verdict> ask(EdgeRequest request, FaultType.Side side) {
            RequestRole role =
                    traffic.isAdministration(request.api()) && callers.isForeignAdministrator(request.clientId())
                            ? RequestRole.NONE
                            : traffic.role(request.api());
            if (request.isFromNode()) {
                return Optional.empty();
            }
            if (role == RequestRole.NONE || role == RequestRole.SUBSCRIBES) {

                return role == RequestRole.SUBSCRIBES || traffic.startsClient(request.api())
                        ? show(occurrence(request, RequestRole.STARTS, side))
                        : Optional.empty();
            }
            Occurrence call = occurrence(request, role, side);
            Occurrence occurrence = call.by(callers.of(call), callers.methodsOf(call));
            if (role.isWrite() && side == FaultType.Side.BEFORE) {
                callers.threads().ifPresent(threads -> threads.noteWrite(occurrence));
            }
            if (request.isInVain()) {
                listeners.forEach(listener -> listener.inVain(occurrence));
            }
            if (request.isInVain() || (role == RequestRole.RECEIVES && side == FaultType.Side.BEFORE)) {
                return Optional.empty();
            }
            if (!hasEffects && side == FaultType.Side.AFTER && traffic.showsProgress(request.api())) {
                progress();
            }
            if (occurrence.isReceipt()) {
                lastReceipt = Optional.of(occurrence);
            }
            return show(occurrence);
        }

        private Occurrence occurrence(EdgeRequest request, RequestRole role, FaultType.Side side) {
            return new Occurrence(member, node, request, role, side, behind(node, request));
        }
    }

    private final class OfStarts implements StartWatcher {

        @Override
        public void starts(Instance instance) {
            announceStart(Optional.of(instance));
        }

        @Override
        public boolean awaitFaultsSince(long nanos) {
            return listeners.stream()
                    .map(listener -> listener.awaitFaultOfStart(nanos))
                    .toList()
                    .contains(true);
        }
    }

    private final class OfEffects implements EffectWatcher {
        private final ClusterParts first;

        OfEffects(ClusterParts first) {
            this.first = first;
        }

        @Override
        public void at(String list, Optional<Instance> instance, FaultType.Side side) {
            if (side == FaultType.Side.AFTER) {
                hasEffects = true;
                progress();
            }
            show(new Occurrence(
                    first,
                    "",
                    new EdgeRequest(
                            FaultType.EFFECT,
                            "",
                            "",
                            0,
                            new TreeSet<>(Set.of(new RequestSubject("list", list))),
                            false),
                    RequestRole.WRITES,
                    side,
                    instance));
        }

        @Override
        public List<Finding> judge(Supplier<List<Finding>> check) {
            Supplier<List<Finding>> judged = check;
            for (Listener listener : listeners) {
                Supplier<List<Finding>> inner = judged;
                judged = () -> listener.judge(inner);
            }
            return judged.get();
        }
    }
}
