/** The SQL filters of consumers, which {@code SqlParser} reads. Threading: the event loop of the broker. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.filter;

import org.jspecify.annotations.NullMarked;
