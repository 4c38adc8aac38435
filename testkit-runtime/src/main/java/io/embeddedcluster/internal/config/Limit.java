package io.embeddedcluster.internal.config;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a constant as a limit of size, nesting or count that a test can meet. The reference lists the constant's value with its Javadoc, so
 * write the Javadoc for users: first what the constant limits, then what happens beyond the limit.
 *
 * <p>The name gives the unit. It ends in {@code _BYTES}, in {@code _PERCENT}, or in another word for a count.
 */
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.FIELD)
public @interface Limit {

    /** {@return the heading under which the reference lists the limit, such as "Redis"} */
    String value();
}
