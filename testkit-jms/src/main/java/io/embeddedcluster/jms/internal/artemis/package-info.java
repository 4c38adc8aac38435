/**
 * The adapter for ActiveMQ Artemis. The entry is {@code ArtemisBroker}. These classes run only inside the class loader of the library, on
 * the library's threads, and use nothing of the testkit but the package {@code bridge}.
 */
@NullMarked
package io.embeddedcluster.jms.internal.artemis;

import org.jspecify.annotations.NullMarked;
