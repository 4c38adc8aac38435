/** Finds the moments in the work of an application, and injects faults at them. It knows no system and no test framework. */
@NullMarked
package io.embeddedcluster.internal.moment;

import org.jspecify.annotations.NullMarked;
