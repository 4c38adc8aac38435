package io.embeddedcluster.world;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.fault.LinkFaults;

/**
 * A link in front of a service, made by {@link World#link}. Its own methods disturb both directions.
 *
 * <p>If one end closes its half of a connection, the link closes the whole connection. Only the testkit implements this interface.
 * Threading: any thread.
 */
public interface ServiceLink extends LinkFaults, FaultTarget {

    /** {@return the address to which the application connects, as {@code host:port}} */
    String address();

    /** {@return the direction from the application to the service} */
    LinkFaults requests();

    /** {@return the direction from the service to the application} */
    LinkFaults responses();

    /** Refuses new connections. Open connections go on. */
    Fault refuse();

    /** Resets all open connections, and refuses new connections until the fault is closed. */
    Fault outage();
}
