package io.embeddedcluster.internal.effect;

import io.embeddedcluster.internal.history.RecordText;
import java.util.List;
import java.util.stream.Stream;

/**
 * Says what a check has seen of the effects with one value.
 *
 * @param values of the effects that the consequence names
 * @param consequence a sentence without its full stop
 * @param reason empty if the history shows no reason
 */
public record EffectStory(String list, List<String> values, String consequence, String reason) {

    /** {@return the beginning of the story of an effect that has happened} */
    public static EffectStory had(String list, String value) {
        return new EffectStory(list, List.of(value), RecordText.quoted(value) + " was " + list, "");
    }

    /** {@return the story of a missing effect} */
    public static EffectStory never(String list, String value) {
        return new EffectStory(list, List.of(value), RecordText.quoted(value) + " was never " + list, "");
    }

    /** {@return this story with further words at the end of its consequence} */
    public EffectStory plus(String words) {
        return new EffectStory(list, values, consequence + words, reason);
    }

    /** {@return this story with an effect that has come too early} */
    public EffectStory after(String value) {
        return new EffectStory(
                list,
                Stream.concat(values.stream(), Stream.of(value)).toList(),
                consequence + " after " + RecordText.quoted(value),
                reason);
    }

    /** {@return this story with a reason} */
    public EffectStory because(String why) {
        return new EffectStory(list, values, consequence, why);
    }

    /** {@return the text of a {@link Finding}} */
    public String text() {
        return reason.isEmpty() ? consequence : consequence + ": " + reason;
    }
}
