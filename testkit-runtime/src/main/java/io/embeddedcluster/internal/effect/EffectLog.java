package io.embeddedcluster.internal.effect;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.history.IncompleteHistoryException;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.history.TextRecording;
import io.embeddedcluster.internal.journal.Wakeups;
import io.embeddedcluster.world.Instance;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * All lists of effects of a world. The first cluster of the world keeps the log, because the application can outlive a test together with this cluster.
 *
 * <p>Threading: any thread.
 */
public final class EffectLog implements AutoCloseable {

    private final Stored stored;
    private final Map<String, List<Finding>> latestFindings = new ConcurrentSkipListMap<>();
    private final UnusedChecks unusedChecks = new UnusedChecks();

    /** A new map replaces this map when the log is cleared. */
    private volatile Map<String, Long> counts = new ConcurrentHashMap<>();

    private final List<EffectWatcher> watchers = new CopyOnWriteArrayList<>();
    private volatile Map<CheckResult, EffectStory> latestHarm = Map.of();
    private boolean isClosed;

    /** Makes an empty log. */
    public EffectLog(LongSupplier clockMicros) {
        stored = new Stored(clockMicros);
    }

    /**
     * Prepares the log for a list.
     *
     * @throws IllegalArgumentException if the name is blank
     */
    public synchronized void open(@Nullable String list) {
        if (list == null || list.isBlank()) {
            throw new IllegalArgumentException("name of effects: \"" + list + "\" (expected: a word such as shipped)");
        }
        if (!isClosed) {
            stored.start();
        }
    }

    /** Records that the present thread has had an effect. An application may still be at work while its cluster closes; its effects are then dropped. */
    public void add(String list, Object work) {
        announce(list, Optional.empty(), FaultType.Side.BEFORE);
        addUnannounced(list, work);
        announce(list, Optional.empty(), FaultType.Side.AFTER);
    }

    /** {@return a function that removes the watcher again} */
    public Runnable watch(EffectWatcher watcher) {
        watchers.add(watcher);
        return () -> watchers.remove(watcher);
    }

    /** Calls the watchers. */
    public void announce(String list, Optional<Instance> instance, FaultType.Side side) {
        watchers.forEach(watcher -> watcher.at(list, instance, side));
    }

    /** As {@link #add}, for a caller that announces the effect itself. */
    public void addUnannounced(String list, Object work) {
        String value = RecordText.of(ReportedEffect.textOf(Objects.requireNonNull(work, "effect")));
        stored.add(new ReportedEffect(Thread.currentThread().getName(), list, value, stored.tick()));
        counts.merge(list, 1L, Long::sum);
        Wakeups.raise();
    }

    /** {@return how many effects a list has} */
    public long count(String list) {
        return counts.getOrDefault(list, 0L);
    }

    /** {@return whether no list has an effect} */
    public boolean isEmpty() {
        return counts.isEmpty();
    }

    /** {@return a function that counts the effects of a list from now on} */
    @SuppressWarnings("ReferenceEquality") // only the same object counts
    public ToLongFunction<String> countFromNow() {
        Map<String, Long> present = counts;
        Map<String, Long> earlier = Map.copyOf(present);
        return list -> count(list) - (counts == present ? earlier.getOrDefault(list, 0L) : 0);
    }

    /**
     * Returns the effects of all lists, oldest first.
     *
     * @throws IncompleteHistoryException if some are lost, or if a check of them would fill the heap
     */
    public List<ReportedEffect> all() {
        return stored.operations();
    }

    /** Runs a check of a list, and keeps its findings until the next check of this list. */
    public List<Finding> check(String list, Function<ReportedEffects, List<Finding>> check) {
        Supplier<List<Finding>> judged = () -> checkNow(list, check);
        for (EffectWatcher watcher : watchers) {
            Supplier<List<Finding>> inner = judged;
            judged = () -> watcher.judge(inner);
        }
        return judged.get();
    }

    /** Runs checks that the test has not asked for. Their findings stay out of the reports. */
    public void withoutFindings(Runnable checks) {
        Map<String, List<Finding>> before = Map.copyOf(latestFindings);
        checks.run();
        latestFindings.clear();
        latestFindings.putAll(before);
    }

    private List<Finding> checkNow(String list, Function<ReportedEffects, List<Finding>> check) {
        List<Finding> findings;
        try {
            findings = check.apply(stored.ended()::accept);
        } catch (IncompleteHistoryException reason) {
            findings = incomplete(String.valueOf(reason.getMessage()));
        } catch (OutOfMemoryError full) {
            // The log only estimates the memory. The memory is free again here.
            findings = incomplete("the effects do not fit into the heap" + IncompleteHistoryException.REMEDY);
        }
        latestFindings.put(list, findings);
        return findings;
    }

    private List<Finding> incomplete(String reason) {
        return List.of(IncompleteHistoryException.finding(reason, stored.tick()));
    }

    /** {@return the findings of the latest check of each list} */
    public List<Finding> findings() {
        return latestFindings.values().stream().flatMap(List::stream).toList();
    }

    /** Keeps the story of the first anomaly of a failed check, until the next check fails. */
    public void noteHarm(CheckResult failed, EffectStory harm) {
        latestHarm = Map.of(failed, harm);
    }

    /** {@return the story of the first anomaly of a result; empty unless it is the result of the latest failed check of effects} */
    public Optional<EffectStory> harmOf(CheckResult failed) {
        return Optional.ofNullable(latestHarm.get(failed));
    }

    /** {@return the checks that a test has asked for and has not run} */
    public UnusedChecks unusedChecks() {
        return unusedChecks;
    }

    /** Forgets the findings of all checks so far. */
    public void forgetFindings() {
        latestFindings.clear();
    }

    /** Forgets all effects and findings. */
    public void clear() {
        stored.clear();
        counts = new ConcurrentHashMap<>();
        latestFindings.clear();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        stored.close();
    }

    private static final class Stored extends TextRecording<ReportedEffect> {

        Stored(LongSupplier clockMicros) {
            super(clockMicros);
        }

        @Override
        protected List<String> texts(ReportedEffect effect) {
            return List.of(effect.thread(), effect.list(), effect.value());
        }

        /** Millions of effects have the same few threads and lists. */
        @Override
        protected ReportedEffect operation(long micros, List<String> texts) {
            return new ReportedEffect(texts.get(0).intern(), texts.get(1).intern(), texts.get(2), micros);
        }

        @Override
        protected long beginMicros(ReportedEffect effect) {
            return effect.micros();
        }
    }
}
