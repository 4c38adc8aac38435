/** RocketMQ for JUnit tests. Entry class: {@link io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq}. */
@NullMarked
package io.embeddedcluster.rocketmq.junit;

import org.jspecify.annotations.NullMarked;
