package io.embeddedcluster.rabbitmq.internal.topology;

import io.embeddedcluster.rabbitmq.internal.wire.AmqpException;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import io.embeddedcluster.rabbitmq.internal.wire.ReplyCode;

/**
 * The name of a queue or an exchange.
 *
 * @param isQueue false for an exchange
 */
public record Resource(boolean isQueue, String virtualHost, String name) {

    /** {@return the name of a queue} */
    public static Resource queue(String virtualHost, String name) {
        return new Resource(true, virtualHost, name);
    }

    /** {@return the name of an exchange} */
    public static Resource exchange(String virtualHost, String name) {
        return new Resource(false, virtualHost, name);
    }

    static Resource read(FieldReader in) {
        return new Resource(in.flag(), in.longText(), in.longText());
    }

    void write(FieldWriter out) {
        out.flag(isQueue).longText(virtualHost).longText(name);
    }

    /** {@return the name by which tests and reports know this resource} */
    public String label() {
        return virtualHost.equals(VirtualHost.ROOT) ? name : name + " in vhost " + virtualHost;
    }

    /** {@return the error for a resource that does not exist} */
    public AmqpException notFound() {
        return ReplyCode.NOT_FOUND.because("no " + this);
    }

    /** {@return the name as the errors of RabbitMQ show it} */
    @Override
    public String toString() {
        return (isQueue ? "queue '" : "exchange '") + name + "' in vhost '" + virtualHost + "'";
    }
}
