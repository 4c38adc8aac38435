package io.embeddedcluster.internal.effect;

/** What an application promises about its effects. */
public enum Guarantee {
    EXACTLY_ONCE,
    AT_LEAST_ONCE,
    IN_ORDER_PER_KEY
}
