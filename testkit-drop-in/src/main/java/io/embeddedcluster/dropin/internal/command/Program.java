package io.embeddedcluster.dropin.internal.command;

/** One program of an image. */
@FunctionalInterface
public interface Program {
    /** The longest time for which a program waits for its server. */
    int LIMIT_MILLIS = 60_000;

    /**
     * Runs the program.
     *
     * @throws IllegalArgumentException if the testkit lacks a feature of the real program
     */
    Output run(Invocation call);
}
