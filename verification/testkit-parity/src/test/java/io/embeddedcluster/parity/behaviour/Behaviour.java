package io.embeddedcluster.parity.behaviour;

/**
 * A sequence of client calls, which runs on our servers and on real ones.
 *
 * @param name what it tests
 * @param play makes the calls, and asserts what ZooKeeper promises about them
 */
record Behaviour(String name, Play play) {

    /** Makes the calls. */
    @FunctionalInterface
    interface Play {

        void on(Stage stage) throws Exception;
    }
}
