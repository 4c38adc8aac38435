/** The measurements: one class for each row. Each measurement runs in its own JVM. */
@NullMarked
package io.embeddedcluster.benchmark.row;

import org.jspecify.annotations.NullMarked;
