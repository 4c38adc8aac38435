package io.embeddedcluster.rabbitmq.junit;

import io.embeddedcluster.internal.junit.SystemExtension;

/** Starts the cluster that a test asks for, and injects clients into the test. */
final class RabbitExtension extends SystemExtension {

    RabbitExtension() {
        super(new RabbitSystem());
    }
}
