package io.embeddedcluster.internal.effect;

/**
 * What a test wants to know about a list of effects.
 *
 * @param sinceMicros when the world began
 * @param faults of the whole world
 */
public record EffectQuery(String list, Guarantee guarantee, long sinceMicros, long nowMicros, FaultTimes faults) {}
