package io.embeddedcluster.jms.junit;

import io.embeddedcluster.internal.junit.SystemExtension;

/** Starts the cluster that a test asks for, and injects clients into the test. */
final class JmsExtension extends SystemExtension {

    JmsExtension() {
        super(new JmsSystem());
    }
}
