/** Links that know the protocols of PostgreSQL, MySQL and MariaDB. {@link Sql} is the entry. Threading: any thread but an event loop. */
@NullMarked
package io.embeddedcluster.sql;

import org.jspecify.annotations.NullMarked;
