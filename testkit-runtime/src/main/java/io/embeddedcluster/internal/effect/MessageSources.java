package io.embeddedcluster.internal.effect;

import io.embeddedcluster.world.Message;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The topics or queues of one cluster, as causes of effects. Only the testkit implements this interface. Threading: any thread but an event loop. */
public interface MessageSources {

    /** {@return whether the cluster has a topic or queue of this name} */
    boolean has(String source);

    /**
     * Compares effects with the messages of some topics or queues. All times are on the clock of this cluster.
     *
     * @param naming the test's own rule for the effect of a message
     * @param effects of all lists
     */
    EffectResult check(
            EffectQuery query,
            List<String> sources,
            Optional<Function<Message, Optional<String>>> naming,
            ReportedEffects effects);

    /** {@return the ways of the first {@link MessageStory#MOST} messages; empty without a history} */
    default List<MessageStory> stories() {
        return List.of();
    }
}
