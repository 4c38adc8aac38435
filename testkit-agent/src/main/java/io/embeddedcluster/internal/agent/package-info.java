/**
 * The Java agent of a worker. It lets the clock of the JVM jump whenever all threads wait. The entry class is {@code Agent}.
 *
 * <p>{@code Rewriter} sends each reading of the clock and each wait to {@code SkippingClock}, {@code ThreadHooks} and {@code SocketHooks}.
 * {@code Timekeeper} decides when the clock jumps. A thread counts as busy unless a hook has seen its wait, so an unknown way to wait only costs time.
 * {@code WatchedCalls} shows the worker which thread calls a client, and {@code WatchedBounds} how the calls of a test end.
 * {@code JdkFit} checks first that each hook finds its place in the JDK.
 *
 * <p>The JDK calls the hooks from its own locks and from the linking of lambdas. So the code of a hook has no lambda and no lock of {@code
 * java.util.concurrent}.
 */
@NullMarked
package io.embeddedcluster.internal.agent;

import org.jspecify.annotations.NullMarked;
