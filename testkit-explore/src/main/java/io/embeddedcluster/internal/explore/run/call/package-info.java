/** Watches the calls of a test to its application, and reads their answers. The entry class is {@code CallsToApplication}. */
@NullMarked
package io.embeddedcluster.internal.explore.run.call;

import org.jspecify.annotations.NullMarked;
