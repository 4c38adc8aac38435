package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.effect.EffectStory;
import io.embeddedcluster.internal.judge.operation.Effect;
import java.util.List;

/** Makes the first words of the findings of {@link EffectCheck}. */
final class EffectStories {

    private EffectStories() {}

    static EffectStory had(Effect effect) {
        return EffectStory.had(effect.list(), effect.value());
    }

    static EffectStory hadAt(Effect effect) {
        return had(effect).plus(" " + (effect.isFromStore() ? "at an unknown time" : Story.at(effect.call())));
    }

    static Story unmatched(Effect effect, String reason) {
        return story(effect, hadAt(effect).plus(", but " + reason));
    }

    static Story story(Effect effect, EffectStory told) {
        return Story.of("", effect.call(), effect.call(), told);
    }

    static Story story(InputRecord record, Effect one, Effect other, EffectStory told) {
        return Story.of(record.log().partition(), one.call(), other.call(), told);
    }

    static EffectStory repeated(List<Effect> same) {
        EffectStory often = had(same.get(0)).plus(same.size() == 2 ? " twice" : " " + same.size() + " times");
        return same.get(0).isFromStore()
                ? often
                : often.plus((same.size() == 2 ? ", " : ", first ")
                        + Story.at(same.get(0).call()) + " and "
                        + Story.at(same.get(1).call()));
    }
}
