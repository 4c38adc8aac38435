/** The stand-alone program for a link between ZeroMQ sockets. {@link Main} is the entry. Threading: the main thread. */
@NullMarked
package io.embeddedcluster.zeromq.internal.launcher;

import org.jspecify.annotations.NullMarked;
