/**
 * Carries failures and seeds from one attempt of a build to its retry. The extensions use {@link io.embeddedcluster.internal.junit.retry.Retries}.
 *
 * <p>Threading: any thread of JUnit.
 */
@NullMarked
package io.embeddedcluster.internal.junit.retry;

import org.jspecify.annotations.NullMarked;
