/** The places in libraries that an exploration knows by name. Start with {@code Hook}. */
@NullMarked
package io.embeddedcluster.internal.explore.run.hook;

import org.jspecify.annotations.NullMarked;
