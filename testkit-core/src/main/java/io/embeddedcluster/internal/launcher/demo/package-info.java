/**
 * The demonstration of the stand-alone program. It kills brokers while Kafka's clients write and read records, and shows that no
 * acknowledged record is lost.
 *
 * <p>Entry class: {@link io.embeddedcluster.internal.launcher.demo.Demo}. Threading: the pipeline and the clients of the traffic have
 * their own threads.
 */
@NullMarked
package io.embeddedcluster.internal.launcher.demo;

import org.jspecify.annotations.NullMarked;
