/** Commands for keys of any type: expiry, copies and sorting. */
@NullMarked
package io.embeddedcluster.redis.internal.command.key;

import org.jspecify.annotations.NullMarked;
