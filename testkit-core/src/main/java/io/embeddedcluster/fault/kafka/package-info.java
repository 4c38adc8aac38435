/**
 * The faults that only Kafka, ZooKeeper and the schema registry have. Entry interface: {@link io.embeddedcluster.fault.kafka.Faults}.
 *
 * <p>Only the testkit implements the interfaces of this package.
 */
@NullMarked
package io.embeddedcluster.fault.kafka;

import org.jspecify.annotations.NullMarked;
