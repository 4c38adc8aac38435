package io.embeddedcluster.redis.internal.data;

/**
 * Up to which size Redis keeps a value in one block of memory. Clients notice this in the order of elements, in the pages of a scan, and in the entries
 * that {@code MAXLEN ~} removes.
 *
 * @param listSize the most elements; if negative, -1 to -5 for 4 to 64 KB
 * @param streamBlock the entries and bytes of one block; 0 for no limit
 */
public record Packing(
        Limit hash, long sortedIntegerCount, Limit set, Limit sortedSet, long listSize, Limit streamBlock) {

    /** The defaults of Redis. */
    public static final Packing USUAL =
            new Packing(new Limit(512, 64), 512, new Limit(128, 64), new Limit(128, 64), -2, new Limit(100, 4_096));

    /** The most elements, and the most bytes of each element. */
    public record Limit(long count, long bytes) {

        boolean allows(int elementCount, int longestBytes) {
            return elementCount <= count && longestBytes <= bytes;
        }
    }
}
