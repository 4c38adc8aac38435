/** A real RocketMQ in child processes, for comparisons and the benchmark. The entry class is {@link RealRocketMq}. */
@NullMarked
package io.embeddedcluster.rocketmq.real;

import org.jspecify.annotations.NullMarked;
