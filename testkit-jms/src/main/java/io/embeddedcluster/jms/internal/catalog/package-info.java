/** The faults of JMS brokers in schedules, and the moments of their clients. {@link BrokerFaults} is the entry. Threading: any thread but an event loop. */
@NullMarked
package io.embeddedcluster.jms.internal.catalog;

import org.jspecify.annotations.NullMarked;
