/**
 * The lock of a replicated pair. {@code LockNode} lends it to one {@code PairMember} at a time. All code runs on the event loops of nodes.
 *
 * <p>The holder counts its lease from the time when it has sent a wish, and the lock node from the time when the wish has arrived. Both
 * read the same cluster time. So the holder's lease always ends first, however late a message or a thread is.
 */
@NullMarked
package io.embeddedcluster.jms.internal.pair;

import org.jspecify.annotations.NullMarked;
