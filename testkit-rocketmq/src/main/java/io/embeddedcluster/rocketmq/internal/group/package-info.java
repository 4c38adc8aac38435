/** What a broker knows about groups of consumers and producers. {@link Groups} has the parts, and serves the requests. Threading: the event loop of the broker. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.group;

import org.jspecify.annotations.NullMarked;
