/** Gives H2 in memory a socket, so that a link can stand in front of it. Each call of JDBC travels as a request, and runs if the request arrives. */
@NullMarked
package io.embeddedcluster.sql.internal.memory;

import org.jspecify.annotations.NullMarked;
