/** Runs a link as a member of a world. {@link SqlEngine} is the entry. Threading: any thread but an event loop. */
@NullMarked
package io.embeddedcluster.sql.internal.engine;

import org.jspecify.annotations.NullMarked;
