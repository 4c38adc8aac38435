package io.embeddedcluster;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.effect.CauseCheck;
import io.embeddedcluster.internal.effect.EffectLog;
import io.embeddedcluster.internal.effect.EffectQuery;
import io.embeddedcluster.internal.effect.EffectResult;
import io.embeddedcluster.internal.effect.FaultTimes;
import io.embeddedcluster.internal.effect.Guarantee;
import io.embeddedcluster.internal.effect.NothingComparedException;
import io.embeddedcluster.internal.effect.ReportedEffect;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.FindingsResult;
import io.embeddedcluster.internal.engine.kafka.EffectQuestion;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.world.ClusterStateException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares {@link Effects} with the records of topics. A check looks at the present state, and does not wait for the application.
 *
 * <p>A record that was sent again after an error must still have only one effect. Equal records that one producer has sent separately need one
 * effect each. With {@link #namedBy}, all records with one name count as one. Records of aborted transactions must have no effect. A record that
 * was acknowledged and then lost or deleted must have its effect, unless compaction has replaced it.
 *
 * <p>Each check throws a {@link CheckFailedError} that names the record and the reason. It throws a {@link ClusterStateException} if the result is
 * unknown, for example because an effect has no record, a partition has no leader, or the check has nothing to compare. It throws an {@link IllegalArgumentException} for a
 * topic that does not exist.
 *
 * <p>Threading: any thread.
 *
 * @param <T> the type of the effects
 * @deprecated Use {@link io.embeddedcluster.world.EffectsCheck}, which serves all systems. This class keeps working.
 * @hidden
 */
@Deprecated
public final class EffectsCheck<T> {

    private final Cluster cluster;
    private final KafkaEngine engine;
    private final String list;
    private final Optional<EffectQuestion.Naming> naming;
    private final Runnable markAsUsed;

    EffectsCheck(
            Cluster cluster,
            KafkaEngine engine,
            String list,
            Optional<EffectQuestion.Naming> naming,
            Runnable markAsUsed) {
        this.cluster = cluster;
        this.engine = engine;
        this.list = list;
        this.naming = naming;
        this.markAsUsed = markAsUsed;
    }

    /**
     * Returns a check that finds the effect of each record with this function. By default, an effect is the value of its record as text, or
     * else its key.
     *
     * @param effectOf returns the effect; empty for a record that the application should ignore
     */
    public EffectsCheck<T> namedBy(Function<CommittedRecord, Optional<T>> effectOf) {
        return new EffectsCheck<>(
                cluster,
                engine,
                list,
                Optional.of((topic, partition, record) -> effectOf.apply(
                                new CommittedRecord(topic, partition, record, engine.recordTexts()))
                        .map(ReportedEffect::textOf)),
                markAsUsed);
    }

    /** Checks that each record of these topics has had its effect exactly once. */
    public CheckResult happenedOnceFor(String topic, String... moreTopics) {
        return check(Guarantee.EXACTLY_ONCE, topic, moreTopics);
    }

    /** Checks that each effect of another list, such as {@code accepted}, has had its effect here, and that no effect here has happened twice. */
    public CheckResult happenedOnceFor(Effects<?> causes) {
        return check(Guarantee.EXACTLY_ONCE, causes);
    }

    /** Checks that each effect of another list has had its effect here, perhaps several times. */
    public CheckResult atLeastOnce(Effects<?> causes) {
        return check(Guarantee.AT_LEAST_ONCE, causes);
    }

    /** Checks that each record of these topics has had its effect, perhaps several times. */
    public CheckResult atLeastOnce(String topic, String... moreTopics) {
        return check(Guarantee.AT_LEAST_ONCE, topic, moreTopics);
    }

    /**
     * Checks that the records with the same key in the same partition have had their first effects in the order of the log. Records without a
     * key keep no order. Effects may be missing or repeated.
     */
    public CheckResult inOrderPerKey(String topic, String... moreTopics) {
        return check(Guarantee.IN_ORDER_PER_KEY, topic, moreTopics);
    }

    private CheckResult check(Guarantee guarantee, String topic, String[] moreTopics) {
        markAsUsed.run();
        List<String> topics =
                Stream.concat(Stream.of(topic), Stream.of(moreTopics)).toList();
        topics.forEach(cluster::topic);
        return result(
                String.join(", ", topics),
                effects ->
                        engine.history().check(new EffectQuestion(list, topics, guarantee, naming, faults()), effects));
    }

    private CheckResult check(Guarantee guarantee, Effects<?> causes) {
        markAsUsed.run();
        if (naming.isPresent() || causes.cluster() != cluster) {
            throw new IllegalArgumentException(
                    "causes: " + causes + " (expected: effects of the same cluster, and no namedBy)");
        }
        EffectQuery query = new EffectQuery(list, guarantee, 0, engine.journal().tick(), faults());
        return result(
                causes.count() + " " + causes.name(), effects -> CauseCheck.ofList(query, causes.name(), effects));
    }

    private FaultTimes faults() {
        return FaultTimes.of(engine.journal()::entries);
    }

    private CheckResult result(String causes, Function<List<ReportedEffect>, EffectResult> check) {
        engine.requireOpen();
        EffectLog log = engine.effects();
        try {
            return ClusterParts.of(cluster)
                    .active()
                    .check(() -> FindingsResult.ofEffects(
                            log.count(list) + " effects " + list + " for " + causes,
                            log.check(list, check.andThen(EffectResult::findings))));
        } catch (EngineException | NothingComparedException e) {
            throw new ClusterStateException(String.valueOf(e.getMessage()), e);
        }
    }
}
