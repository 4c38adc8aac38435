/**
 * The remoting protocol of RocketMQ: frames, their codes, and messages. Threading: values, and readers that one connection owns.
 */
@NullMarked
package io.embeddedcluster.rocketmq.internal.wire;

import org.jspecify.annotations.NullMarked;
