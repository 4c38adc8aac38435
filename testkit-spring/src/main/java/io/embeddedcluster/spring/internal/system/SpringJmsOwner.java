package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.spring.internal.bean.SpringSystem;

/** Finds the JMS cluster of a Spring test. */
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
