package io.embeddedcluster.rocketmq.junit;

import io.embeddedcluster.internal.junit.SystemExtension;

/** Starts the cluster that a test asks for, and injects clients into the test. */
final class RocketMqExtension extends SystemExtension {

    RocketMqExtension() {
        super(new RocketMqSystem());
    }
}
