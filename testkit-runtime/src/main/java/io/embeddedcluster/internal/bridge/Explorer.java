package io.embeddedcluster.internal.bridge;

/**
 * The service through which the runtime finds the module {@code testkit-explore}. The service has two parts, because a program lacks JUnit.
 */
public interface Explorer {
    /** The name of the file with the accepted finds. */
    String ACCEPTED_FINDS = "accepted-finds.txt";

    /** The end of the name of each file for tools. */
    String SUMMARY_ENDING = ".exploration.json";

    /** {@return the part for the JUnit extension} */
    JunitExplorer junit();

    /** {@return the part for the stand-alone programs} */
    ProgramExplorer programs();
}
