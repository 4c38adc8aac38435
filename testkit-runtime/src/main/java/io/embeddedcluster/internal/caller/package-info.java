/** Says whether the test or the application has made a call. Start with {@code RequestCallers}. */
@NullMarked
package io.embeddedcluster.internal.caller;

import org.jspecify.annotations.NullMarked;
