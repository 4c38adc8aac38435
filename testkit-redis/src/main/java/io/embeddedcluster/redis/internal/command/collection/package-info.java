/** Commands for hashes, lists and sets. */
@NullMarked
package io.embeddedcluster.redis.internal.command.collection;

import org.jspecify.annotations.NullMarked;
