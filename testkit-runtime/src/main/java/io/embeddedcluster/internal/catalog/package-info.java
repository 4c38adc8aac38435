/** What a system says about its production: the moments of its clients, and the faults that can come at each moment. */
@NullMarked
package io.embeddedcluster.internal.catalog;

import org.jspecify.annotations.NullMarked;
