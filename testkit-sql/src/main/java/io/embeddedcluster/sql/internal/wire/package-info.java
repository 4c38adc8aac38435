/** Cuts the bytes of a connection into requests and answers. {@link Protocol} is the entry. Threading: the event loop of the link. */
@NullMarked
package io.embeddedcluster.sql.internal.wire;

import org.jspecify.annotations.NullMarked;
