/**
 * Checks that the calls of a test's own clients are linearizable: each call takes effect at one moment between its beginning and its end.
 * The check needs no cluster. Entry class: {@link io.embeddedcluster.linearizability.CallHistory}.
 *
 * <p>The package is a part of {@code testkit-runtime}. So you need no further dependency if you use a module such as
 * {@code testkit-junit5} or {@code testkit-redis}.
 *
 * <p>Threading: any thread, several at a time.
 */
@NullMarked
package io.embeddedcluster.linearizability;

import org.jspecify.annotations.NullMarked;
