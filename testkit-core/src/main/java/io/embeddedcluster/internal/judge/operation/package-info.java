/**
 * The operations of Kafka and ZooKeeper clients as a history keeps them, and their bytes. Entry interface: {@link io.embeddedcluster.internal.judge.operation.KafkaOperation}. Threading: all values are immutable.
 */
@NullMarked
package io.embeddedcluster.internal.judge.operation;

import org.jspecify.annotations.NullMarked;
