/** Links between ZeroMQ sockets that know messages. {@link ZeroMq} is the entry. Threading: any thread. */
@NullMarked
package io.embeddedcluster.zeromq;

import org.jspecify.annotations.NullMarked;
