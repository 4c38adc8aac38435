package io.embeddedcluster.internal.effect;

import io.embeddedcluster.internal.history.HeapBudget;
import java.util.function.Predicate;

/**
 * Finds the names that have exactly one cause and exactly one effect. A check of counts can skip such a <i>pair</i>, so it needs memory only for
 * the other names.
 *
 * <p>A name is kept as a hash of 64 bits. If two names with effects have one hash, neither is a pair, and the check compares their texts. An
 * error stays hidden only if a cause without an effect has the hash of an effect without a cause.
 *
 * <p>Threading: one thread.
 */
public final class Pairs {

    private static final int BYTES_PER_SLOT = Long.BYTES + 1;

    // The states of a name. A free slot has 0.
    private static final byte ONE_EFFECT = 1;
    private static final byte OTHER_EFFECTS = 2;
    private static final byte PAIR = 3;
    private static final byte OTHER_MATCH = 4;

    private final HeapBudget budget = new HeapBudget("effects");
    private long[] hashes = new long[64];
    private byte[] states = new byte[hashes.length];
    private int nameCount;
    private int matchedCount;
    private long samplesLeft;

    /**
     * Reads the effects of one list.
     *
     * @param isPlain false for an effect that the check must see in any case
     */
    public Pairs(ReportedEffects effects, Predicate<ReportedEffect> isPlain) {
        effects.forEach(effect -> addEffect(hash(effect.value()), isPlain.test(effect)));
    }

    private void addEffect(long hash, boolean isPlain) {
        int slot = slotOf(hash);
        boolean isNew = states[slot] == 0;
        hashes[slot] = hash;
        states[slot] = isNew && isPlain ? ONE_EFFECT : OTHER_EFFECTS;
        if (isNew && ++nameCount > hashes.length / 4 * 3) {
            grow();
        }
    }

    /** Lets the check see so many of the next pairs. They show that it has compared something, and they explain the errors of other names. */
    public void sampleNext(int count) {
        samplesLeft = count;
    }

    /**
     * Counts a cause.
     *
     * @param isPlain false for a cause that the check must see in any case
     */
    public void addCause(String name, boolean isPlain) {
        int slot = slotOf(hash(name));
        byte state = states[slot];
        if (state != 0) {
            matchedCount += state == ONE_EFFECT || state == OTHER_EFFECTS ? 1 : 0;
            states[slot] = state == ONE_EFFECT && isPlain && --samplesLeft < 0 ? PAIR : OTHER_MATCH;
        }
    }

    /** {@return whether the check can skip this name} */
    public boolean has(String name) {
        return states[slotOf(hash(name))] == PAIR;
    }

    /** {@return how many names of effects have no cause} */
    public int unmatchedCount() {
        return nameCount - matchedCount;
    }

    private int slotOf(long hash) {
        int mask = hashes.length - 1;
        int slot = (int) hash & mask;
        while (states[slot] != 0 && hashes[slot] != hash) {
            slot = slot + 1 & mask;
        }
        return slot;
    }

    private void grow() {
        long[] oldHashes = hashes;
        byte[] oldStates = states;
        budget.add(nameCount / 2, (long) oldHashes.length * BYTES_PER_SLOT);
        hashes = new long[2 * oldHashes.length];
        states = new byte[hashes.length];
        for (int old = 0; old < oldHashes.length; old++) {
            if (oldStates[old] != 0) {
                int slot = slotOf(oldHashes[old]);
                hashes[slot] = oldHashes[old];
                states[slot] = oldStates[old];
            }
        }
    }

    /** Mixes all bits after each character, because names differ in few digits. The hash of {@link String} has too few bits. */
    private static long hash(String name) {
        long hash = name.length();
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * 0x9e3779b97f4a7c15L;
            hash = (hash ^ hash >>> 32) * 0xbf58476d1ce4e5b9L;
            hash ^= hash >>> 29;
        }
        return hash;
    }
}
