/** What tools ask a broker about topics, messages, clients and the progress of groups. Threading: the event loop of the broker. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.admin;

import org.jspecify.annotations.NullMarked;
