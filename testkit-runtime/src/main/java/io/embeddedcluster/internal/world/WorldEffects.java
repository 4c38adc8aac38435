package io.embeddedcluster.internal.world;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.effect.CauseCheck;
import io.embeddedcluster.internal.effect.EffectLog;
import io.embeddedcluster.internal.effect.EffectQuery;
import io.embeddedcluster.internal.effect.EffectResult;
import io.embeddedcluster.internal.effect.EffectStory;
import io.embeddedcluster.internal.effect.FaultTimes;
import io.embeddedcluster.internal.effect.Guarantee;
import io.embeddedcluster.internal.effect.ReportedEffect;
import io.embeddedcluster.internal.effect.ReportedEffects;
import io.embeddedcluster.internal.engine.FindingsResult;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.history.CauseSearch;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.journal.EventJournal;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.EffectsCheck;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.Message;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** One list of effects of a world. Threading: any thread but an event loop. */
final class WorldEffects<T> implements Effects<T> {

    private final String name;
    private final Supplier<List<ClusterParts>> members;
    private final WorldTimeline timeline;
    private final long beginMicros;
    private final ToLongFunction<String> counts;
    private final EventJournal clock;
    private final EffectLog log;

    /**
     * Opens the list.
     *
     * @param beginMicros when the world began
     * @param counts the effects of each list since then
     */
    WorldEffects(
            String name,
            Supplier<List<ClusterParts>> members,
            WorldTimeline timeline,
            long beginMicros,
            ToLongFunction<String> counts) {
        this.name = name;
        this.members = members;
        this.timeline = timeline;
        this.beginMicros = beginMicros;
        this.counts = counts;
        this.clock = members.get().get(0).engine().journal();
        this.log = members.get().get(0).engine().effects();
        log.open(name);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void add(T work) {
        log.add(name, work);
    }

    @Override
    public Effects<T> by(Instance instance) {
        return new OfInstance(instance.guard(name, work -> log.addUnannounced(name, work)));
    }

    /** The same list, to which one instance adds. */
    private final class OfInstance implements Effects<T> {
        private final Consumer<T> adding;

        OfInstance(Consumer<T> adding) {
            this.adding = adding;
        }

        WorldEffects<T> all() {
            return WorldEffects.this;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public void add(T work) {
            adding.accept(work);
        }

        @Override
        public Effects<T> by(Instance other) {
            return all().by(other);
        }

        @Override
        public long count() {
            return all().count();
        }

        @Override
        public EffectsCheck<T> check() {
            return all().check();
        }
    }

    @Override
    public long count() {
        return counts.applyAsLong(name);
    }

    @Override
    public EffectsCheck<T> check() {
        return check(guarantee -> List.of());
    }

    /** @param stored further effects, whose times are unknown */
    EffectsCheck<T> check(Function<Guarantee, List<String>> stored) {
        return new Checks(Optional.empty(), log.unusedChecks().add(name), stored);
    }

    @Override
    public String toString() {
        return name + " (" + count() + " effects)";
    }

    private final class Checks implements EffectsCheck<T> {

        private final Optional<Function<Message, Optional<String>>> naming;
        private final Runnable markAsUsed;
        private final Function<Guarantee, List<String>> stored;

        Checks(
                Optional<Function<Message, Optional<String>>> naming,
                Runnable markAsUsed,
                Function<Guarantee, List<String>> stored) {
            this.stored = stored;
            this.naming = naming;
            this.markAsUsed = markAsUsed;
        }

        @Override
        public EffectsCheck<T> namedBy(Function<Message, Optional<T>> effectOf) {
            return new Checks(
                    Optional.of(message -> effectOf.apply(message).map(ReportedEffect::textOf)), markAsUsed, stored);
        }

        @Override
        public CheckResult happenedOnceFor(Effects<?> causes) {
            return ofList(Guarantee.EXACTLY_ONCE, causes);
        }

        @Override
        public CheckResult happenedOnceFor(String source, String... moreSources) {
            return ofSources(Guarantee.EXACTLY_ONCE, source, moreSources);
        }

        @Override
        public CheckResult atLeastOnce(Effects<?> causes) {
            return ofList(Guarantee.AT_LEAST_ONCE, causes);
        }

        @Override
        public CheckResult atLeastOnce(String source, String... moreSources) {
            return ofSources(Guarantee.AT_LEAST_ONCE, source, moreSources);
        }

        @Override
        public CheckResult inOrderPerKey(String source, String... moreSources) {
            return ofSources(Guarantee.IN_ORDER_PER_KEY, source, moreSources);
        }

        private CheckResult ofList(Guarantee guarantee, Effects<?> causes) {
            markAsUsed.run();
            if (naming.isPresent()) {
                throw new IllegalArgumentException("namedBy, but the causes " + causes.name()
                        + " are no messages (expected: the same names in both lists)");
            }
            Effects<?> whole = causes instanceof WorldEffects<?>.OfInstance part ? part.all() : causes;
            if (!(whole instanceof WorldEffects<?> other) || other.log != log) {
                throw new IllegalArgumentException("causes: " + causes + " (expected: effects of the same world)");
            }
            EffectQuery query =
                    new EffectQuery(name, guarantee, beginMicros, clock.tick(), FaultTimes.of(timeline::entries));
            return result(
                    "the effects " + causes.name(),
                    effects -> CauseCheck.ofList(query, causes.name(), withStored(guarantee, effects)));
        }

        private ReportedEffects withStored(Guarantee guarantee, ReportedEffects reported) {
            List<ReportedEffect> read = stored.apply(guarantee).stream()
                    .map(value -> new ReportedEffect(ReportedEffect.STORE, name, RecordText.of(value), clock.tick()))
                    .toList();
            return action -> {
                reported.forEach(action);
                read.forEach(action);
            };
        }

        private CheckResult ofSources(Guarantee guarantee, String source, String[] moreSources) {
            markAsUsed.run();
            List<String> sources =
                    Stream.concat(Stream.of(source), Stream.of(moreSources)).toList();
            return result(String.join(", ", sources), effects -> {
                ReportedEffects all = withStored(guarantee, effects);
                // Only now is a fault over. A server that is down cannot name its topics.
                ClusterParts owner = ownerOf(sources);
                EventJournal ownersClock = owner.engine().journal();
                EffectQuery query = new EffectQuery(
                        name,
                        guarantee,
                        ownersClock.microsFrom(clock, beginMicros),
                        ownersClock.tick(),
                        new FaultTimes(timeline::entries, micros -> clock.microsFrom(ownersClock, micros)));

                ReportedEffects converted = action ->
                        all.forEach(effect -> action.accept(effect.at(ownersClock.microsFrom(clock, effect.micros()))));
                EffectResult result = owner.engine().sources().orElseThrow().check(query, sources, naming, converted);
                return new EffectResult(timeline.onOwnClock(owner, result.findings()), result.harm());
            });
        }
    }

    private ClusterParts ownerOf(List<String> sources) {
        List<ClusterParts> readable = members.get().stream()
                .filter(cluster -> cluster.engine().sources().isPresent())
                .toList();
        if (readable.isEmpty()) {
            throw new UnsupportedOperationException("no cluster of this world can read the messages of " + sources
                    + " (expected: the engine embedded, or a comparison with another list of effects)");
        }
        List<ClusterParts> owners = readable.stream()
                .filter(cluster ->
                        sources.stream().allMatch(cluster.engine().sources().orElseThrow()::has))
                .toList();
        if (owners.size() != 1) {
            List<String> unknown = sources.stream()
                    .filter(source -> readable.stream()
                            .noneMatch(cluster ->
                                    cluster.engine().sources().orElseThrow().has(source)))
                    .toList();
            throw new IllegalArgumentException(
                    owners.size() + " clusters have " + (unknown.isEmpty() ? sources : unknown)
                            + " (expected: topics or queues of one cluster; a client must have used a list or stream of Redis since the history began)");
        }
        return owners.get(0);
    }

    private CheckResult result(String causes, Function<ReportedEffects, EffectResult> check) {
        return members.get().get(0).active().check(() -> {
            AtomicReference<Optional<EffectStory>> lastHarm = new AtomicReference<>(Optional.empty());
            List<Finding> findings = log.check(name, effects -> {
                EffectResult result = check.apply(effects);
                lastHarm.set(result.harm());
                return withFaults(result.findings());
            });
            try {
                return FindingsResult.ofEffects(count() + " effects " + name + " for " + causes, findings);
            } catch (CheckFailedError failure) {
                Objects.requireNonNull(lastHarm.get()).ifPresent(harm -> log.noteHarm(failure.result(), harm));
                throw failure;
            }
        });
    }

    /** If a system names no causes, they are the faults of all systems during the story. */
    private List<Finding> withFaults(List<Finding> findings) {
        if (findings.isEmpty()) {
            return findings;
        }
        CauseSearch search = new CauseSearch(timeline.entries(), Set.of(), Set.of());
        Set<String> nodes = Set.copyOf(timeline.nodeNames());
        return findings.stream()
                .map(each -> !each.causes().isEmpty()
                        ? each
                        : new Finding(
                                each.name(),
                                each.status(),
                                each.story(),
                                each.subject(),
                                each.client(),
                                each.beginMicros(),
                                each.endMicros(),
                                search.of(nodes, each.beginMicros(), each.endMicros(), entry -> true)))
                .toList();
    }
}
