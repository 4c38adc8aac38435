/** Commands about the connection of a client: login, transactions, subscriptions and tracking. */
@NullMarked
package io.embeddedcluster.redis.internal.command.session;

import org.jspecify.annotations.NullMarked;
