/**
 * Checks that the calls of a test's own clients are linearizable: each call takes effect at one moment between its beginning and its end.
 * The check needs no cluster. Entry class: {@link io.embeddedcluster.linearizability.CallHistory}.
 *
 * <p>Threading: any thread, several at a time.
 */
@NullMarked
package io.embeddedcluster.linearizability;

import org.jspecify.annotations.NullMarked;
