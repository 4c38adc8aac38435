/** Starts a real PostgreSQL in other processes, and removes it when this JVM ends. */
@NullMarked
package io.embeddedcluster.sql.internal.server;

import org.jspecify.annotations.NullMarked;
