/** The peers: servers of different projects behind one interface. */
@NullMarked
package io.embeddedcluster.benchmark.peer;

import org.jspecify.annotations.NullMarked;
