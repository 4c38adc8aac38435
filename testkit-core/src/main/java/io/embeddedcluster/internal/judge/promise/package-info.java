/**
 * The events in which brokers and quorum nodes promise something to clients, or may break a promise. The ledgers of {@code
 * internal.check} collect them, and simulations compare them with what clients see.
 *
 * <p>The events contain plain numbers and names, so an observer needs to know neither brokers nor quorum nodes. The exception is {@link
 * io.embeddedcluster.internal.judge.promise.EntryApplied}: each kind of server has its own type of it.
 *
 * <p>Entry class: {@link io.embeddedcluster.internal.judge.promise.PromiseObserver}. Threading: as in {@code internal.observer}.
 */
@NullMarked
package io.embeddedcluster.internal.judge.promise;

import org.jspecify.annotations.NullMarked;
