/** Routes: a {@link Registrar} on each broker keeps the {@link RouteTable} of each name server up to date. Threading: the event loop of the node. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.route;

import org.jspecify.annotations.NullMarked;
