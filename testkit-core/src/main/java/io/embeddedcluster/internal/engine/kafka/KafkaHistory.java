package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.effect.EffectResult;
import io.embeddedcluster.internal.effect.MessageSources;
import io.embeddedcluster.internal.effect.ReportedEffect;
import java.util.List;

/** The history of the clients of brokers, with the effects that applications report. Threading: any thread but an event loop. */
public interface KafkaHistory extends History, MessageSources {

    /**
     * Compares effects with the records of topics.
     *
     * @param effects of all lists, oldest first
     */
    EffectResult check(EffectQuestion question, List<ReportedEffect> effects);
}
