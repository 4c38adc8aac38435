/** Gives a JUnit 5 test a link between ZeroMQ sockets. {@link EmbeddedZeroMq} is the entry. Threading: any thread. */
@NullMarked
package io.embeddedcluster.zeromq.junit;

import org.jspecify.annotations.NullMarked;
