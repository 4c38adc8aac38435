/** The adapter of ActiveMQ Classic. These classes run in the class loader of the library. The entry is {@code ClassicBroker}. */
@NullMarked
package io.embeddedcluster.jms.internal.classic;

import org.jspecify.annotations.NullMarked;
