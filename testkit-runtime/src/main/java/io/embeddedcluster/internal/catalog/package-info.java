/** The facts of a system in production: the moments of its clients, the faults that can come at each moment, and the state of its servers. */
@NullMarked
package io.embeddedcluster.internal.catalog;

import org.jspecify.annotations.NullMarked;
