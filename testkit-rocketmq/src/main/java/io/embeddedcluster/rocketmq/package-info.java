/** RocketMQ in the JVM of a test. Entry class: {@link io.embeddedcluster.rocketmq.RocketMqCluster}. Threading: any thread but an event loop. */
@NullMarked
package io.embeddedcluster.rocketmq;

import org.jspecify.annotations.NullMarked;
