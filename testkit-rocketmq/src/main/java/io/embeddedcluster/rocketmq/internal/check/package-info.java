/** Follows each message and each request. Entry class: {@link io.embeddedcluster.rocketmq.internal.check.MessageLedger}. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.check;

import org.jspecify.annotations.NullMarked;
