/** Runs brokers of the real Kafka in one process. Tests of {@code testkit-parity} compare them with ours. */
@NullMarked
package io.embeddedcluster.realkraft;

import org.jspecify.annotations.NullMarked;
