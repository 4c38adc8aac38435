/** The stand-alone program for RocketMQ. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.launcher;

import org.jspecify.annotations.NullMarked;
