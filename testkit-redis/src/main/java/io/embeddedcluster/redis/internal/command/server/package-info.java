/** Commands for operators: the server, its configs and its cluster. */
@NullMarked
package io.embeddedcluster.redis.internal.command.server;

import org.jspecify.annotations.NullMarked;
