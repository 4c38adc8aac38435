/** Runs a real server as a child process behind a node, so that the faults of links and requests reach it. The entry is {@code ProcessNode}. The {@code Janitor} ends all processes with this JVM. */
@NullMarked
package io.embeddedcluster.internal.engine.process;

import org.jspecify.annotations.NullMarked;
