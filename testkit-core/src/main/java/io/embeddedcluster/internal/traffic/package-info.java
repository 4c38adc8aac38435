/**
 * The traffic of a test: Kafka's own clients send numbered records and read them, and a ledger notes what happens to each record.
 *
 * <p>Entry class: {@link io.embeddedcluster.internal.traffic.Ledger}. Threading: one thread sends and one thread reads. They share the
 * ledger with the thread of the test.
 */
@NullMarked
package io.embeddedcluster.internal.traffic;

import org.jspecify.annotations.NullMarked;
