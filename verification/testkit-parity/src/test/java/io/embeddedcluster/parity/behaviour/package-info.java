/**
 * Runs the real, unmodified Java client with our ensemble and with a real one, and compares all its results, exceptions and
 * events.
 *
 * <p>Start at {@link io.embeddedcluster.parity.behaviour.JavaClientParityTest}. It runs each {@link
 * io.embeddedcluster.parity.behaviour.Behaviour} on both ensembles, and compares the {@linkplain
 * io.embeddedcluster.parity.behaviour.Transcript transcripts} line by line.
 */
package io.embeddedcluster.parity.behaviour;
