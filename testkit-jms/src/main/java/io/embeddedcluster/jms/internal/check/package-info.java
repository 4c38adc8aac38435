/** Follows each message through the brokers, and says what was lost, doubled or reordered. {@link MessageLedger} is the entry. Threading: as each class says. */
@NullMarked
package io.embeddedcluster.jms.internal.check;

import org.jspecify.annotations.NullMarked;
