package io.embeddedcluster.internal.effect;

/**
 * What a test wants to know about a list of effects.
 *
 * @param sinceMicros when the world began
 */
public record EffectQuery(String list, Guarantee guarantee, long sinceMicros, long nowMicros) {}
