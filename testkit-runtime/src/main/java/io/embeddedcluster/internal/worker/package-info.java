/**
 * Starts JVMs like the test's own JVM, and talks to them over their standard streams. The package knows neither JUnit nor explorations. The entry
 * classes are {@code WorkerPool} in the test's JVM, and {@code ParentJvm} in a worker.
 */
@NullMarked
package io.embeddedcluster.internal.worker;

import org.jspecify.annotations.NullMarked;
