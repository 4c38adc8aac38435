/** Executes a test with or without faults, and judges nothing. Start with {@code Run}, which a worker gets as an order. */
@NullMarked
package io.embeddedcluster.internal.explore.run;

import org.jspecify.annotations.NullMarked;
