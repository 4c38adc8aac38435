/**
 * Starts JVMs like the test's own JVM, and talks to them over their standard streams. The package does not know JUnit. Start with
 * {@code WorkerPool} in the test's JVM, and with {@code ParentJvm} in a worker.
 */
@NullMarked
package io.embeddedcluster.internal.explore.run.worker;

import org.jspecify.annotations.NullMarked;
