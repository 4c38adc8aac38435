package io.embeddedcluster.internal.effect;

import io.embeddedcluster.history.Finding;
import java.util.List;
import java.util.Optional;

/**
 * The answer of a check of effects.
 *
 * @param findings the reasons why the answer is no, or unknown; the most serious first
 * @param harm the story of the first broken promise; empty without one
 */
public record EffectResult(List<Finding> findings, Optional<EffectStory> harm) {

    /** {@return the answer of a check that cannot decide} */
    public static EffectResult unknown(Finding reason) {
        return new EffectResult(List.of(reason), Optional.empty());
    }
}
