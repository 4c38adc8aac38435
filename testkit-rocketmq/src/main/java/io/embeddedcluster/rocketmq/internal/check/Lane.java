package io.embeddedcluster.rocketmq.internal.check;

import io.embeddedcluster.rocketmq.internal.store.QueueName;

/** One queue, as one consumer group reads it. */
public record Lane(String consumerGroup, String brokerGroup, QueueName queue) {}
