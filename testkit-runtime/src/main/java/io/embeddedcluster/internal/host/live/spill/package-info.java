/** Temporary files for data that is too large for the heap: the histories, and the disks of nodes. Threading: any thread. */
@NullMarked
package io.embeddedcluster.internal.host.live.spill;

import org.jspecify.annotations.NullMarked;
