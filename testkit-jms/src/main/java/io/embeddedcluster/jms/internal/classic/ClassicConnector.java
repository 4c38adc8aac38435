package io.embeddedcluster.jms.internal.classic;

import java.io.IOException;
import java.net.URI;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.broker.Connection;
import org.apache.activemq.broker.TransportConnector;
import org.apache.activemq.transport.Transport;
import org.apache.activemq.transport.TransportFactorySupport;
import org.apache.activemq.transport.TransportFilter;

/** The port of the broker, which detects the protocol of each client. It has the limits of the release's {@code activemq.xml}. */
final class ClassicConnector extends TransportConnector {

    private static final URI ADDRESS =
            URI.create("auto://127.0.0.1:0?maximumConnections=1000&wireFormat.maxFrameSize=10485760");

    ClassicConnector(BrokerService service) throws IOException {
        super(TransportFactorySupport.bind(service, ADDRESS));
    }

    @Override
    protected Connection createConnection(Transport transport) throws IOException {
        return super.createConnection(new TransportFilter(transport) {
            // observed: in 6.3.3, a stop with a cause leaves out the monitors of heartbeats, whose timers then run for
            // ever.
            @Override
            public void stop(Throwable cause) throws Exception {
                try {
                    super.stop(cause);
                } finally {
                    stop();
                }
            }
        });
    }
}
