/**
 * Sends the same frames to our server and to the real ZooKeeper, and compares all replies.
 *
 * <p>Start at {@link io.embeddedcluster.parity.wire.ZooKeeperWireParityTest}. It runs each {@link io.embeddedcluster.parity.wire.Scenario}
 * on both servers, and compares the recorded exchanges. All bytes must be equal, except for the values that
 * {@link io.embeddedcluster.parity.wire.Normaliser} replaces.
 */
package io.embeddedcluster.parity.wire;
