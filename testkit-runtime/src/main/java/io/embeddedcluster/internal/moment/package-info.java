/**
 * Finds the moments in the work of an application, and injects faults at them. {@code Moments} shows each occurrence of a moment.
 * {@code ClientState} lists the moments between calls, and {@code FaultCatalog} the common faults. The package knows no system and no test framework.
 */
@NullMarked
package io.embeddedcluster.internal.moment;

import org.jspecify.annotations.NullMarked;
