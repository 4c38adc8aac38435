/** Finds or creates the database behind a link, and restores the database of a container. */
@NullMarked
package io.embeddedcluster.sql.internal.setup;

import org.jspecify.annotations.NullMarked;
