package io.embeddedcluster.internal.effect;

import java.util.function.Supplier;

/**
 * Something that must have an effect, such as a job in a queue or an order that the application has accepted.
 *
 * @param name of its effect, as {@link RecordText} writes it
 * @param source its queue or list
 * @param contents causes with the same name and equal contents are copies of one another
 * @param isDue false if its sender got no confirmation, so that the effect may be missing
 * @param whyNever says what the history shows about a cause without an effect
 * @param whyTwice says what the history shows about a cause with several effects
 */
public record Cause(
        String name,
        String source,
        Object contents,
        long micros,
        boolean isDue,
        Supplier<String> whyNever,
        Supplier<String> whyTwice) {}
