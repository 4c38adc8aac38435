/** Artemis or ActiveMQ Classic in the JVM of a test. {@link JmsCluster} is the entry. Threading: any thread. */
@NullMarked
package io.embeddedcluster.jms;

import org.jspecify.annotations.NullMarked;
