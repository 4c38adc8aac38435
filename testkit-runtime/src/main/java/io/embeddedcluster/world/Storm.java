package io.embeddedcluster.world;

/**
 * The faults of one run of a chaos test. The test method gets its storm as a parameter.
 *
 * <pre>{@code
 * while (storm.lastsFor(3)) {
 *     shop.placeOrder();
 * }
 * }</pre>
 *
 * <p>Only the testkit implements this interface. Threading: any thread.
 */
public interface Storm {

    /**
     * Returns true until this number of faults have come and gone. Then ends the storm as {@link #end} does, and returns false.
     *
     * @param faultCount at least 1
     */
    boolean lastsFor(int faultCount);

    /** {@return how many faults have begun, including the faults that a rerun leaves out} */
    long faultCount();

    /** Ends the faults, and waits until all clusters have recovered. The end of the test does the same. */
    void end();
}
