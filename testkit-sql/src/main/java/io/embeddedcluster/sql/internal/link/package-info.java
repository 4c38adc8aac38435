/** Shows the edge each request with its transaction, and carries out the faults. {@link SqlNode} is the entry. Threading: the event loop of the link. */
@NullMarked
package io.embeddedcluster.sql.internal.link;

import org.jspecify.annotations.NullMarked;
