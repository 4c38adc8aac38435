/** Finds or creates the database behind a link, and restores the database of a container with {@code Snapshots}. */
@NullMarked
package io.embeddedcluster.sql.internal.setup;

import org.jspecify.annotations.NullMarked;
