package io.embeddedcluster.spring;

import io.embeddedcluster.spring.internal.bean.SpringSystem;

/**
 * Finds the JMS cluster of a Spring test. This class is public only because the extension loads it as a service.
 *
 * @hidden
 */
public final class SpringJmsOwner extends SpringOwner {

    /** Called by the extension. */
    public SpringJmsOwner() {
        super("io.embeddedcluster.jms.junit.EmbeddedJms");
    }

    @Override
    SpringSystem<?> system() {
        return JmsSpringSystem.JMS;
    }
}
