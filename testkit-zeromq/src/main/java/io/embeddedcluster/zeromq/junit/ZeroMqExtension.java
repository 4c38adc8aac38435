package io.embeddedcluster.zeromq.junit;

import io.embeddedcluster.internal.junit.SystemExtension;

/** Starts the link that a test asks for. */
final class ZeroMqExtension extends SystemExtension {
    ZeroMqExtension() {
        super(new ZeroMqSystem());
    }
}
