/**
 * The simulated host: runs many nodes on one thread, in virtual time.
 *
 * <p>Entry class: {@link io.embeddedcluster.internal.host.simulated.SimulatedWorld}. With the same seed and the same code, the same events
 * happen in the same order, and so the trace hash is the same. Threading: any thread, one at a time.
 */
@NullMarked
package io.embeddedcluster.internal.host.simulated;

import org.jspecify.annotations.NullMarked;
