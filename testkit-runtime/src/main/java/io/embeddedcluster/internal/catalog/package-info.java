/** The facts of a system in production: the moments of its clients, the faults that can come at each moment, and the hooks in its clients. */
@NullMarked
package io.embeddedcluster.internal.catalog;

import org.jspecify.annotations.NullMarked;
