package io.embeddedcluster.internal.effect;

import java.util.function.Supplier;

/**
 * Something that must have an effect, such as a job in a queue or an order that the application has accepted.
 *
 * @param name of its effect, as {@link RecordText} writes it
 * @param source its queue or list
 * @param contents equal for causes that can be copies of one another
 * @param origin if it has no confirmation, the effect may be missing
 * @param whyNever says what the history shows about a cause without an effect; empty if it shows nothing
 * @param whyTwice the same for a cause with several effects
 */
public record Cause(
        String name,
        String source,
        Object contents,
        EqualMessages.Origin origin,
        Supplier<String> whyNever,
        Supplier<String> whyTwice) {

    long micros() {
        return origin.micros();
    }
}
