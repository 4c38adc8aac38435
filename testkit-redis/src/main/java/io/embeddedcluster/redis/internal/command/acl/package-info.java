/** The users of a server and their rights. {@link io.embeddedcluster.redis.internal.command.acl.Users} is the entry. Threading: the event loop of the node. */
@NullMarked
package io.embeddedcluster.redis.internal.command.acl;

import org.jspecify.annotations.NullMarked;
