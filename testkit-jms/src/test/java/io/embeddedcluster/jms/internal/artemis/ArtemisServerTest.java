package io.embeddedcluster.jms.internal.artemis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The server lives in the class loader of its library, so only reflection reaches it. */
class ArtemisServerTest {

    @Test
    void lateActivationLeavesAStoppedServerStopped() throws Exception {
        Object server;
        Method getState;
        Object started;
        try (LoneBroker lone = new LoneBroker()) {
            lone.start(Map.of());
            Object broker = lone.broker.ask(running -> running).orElseThrow();
            Field field = broker.getClass().getDeclaredField("server");
            field.setAccessible(true);
            server = field.get(broker);
            getState = server.getClass().getSuperclass().getMethod("getState");
            started = getState.invoke(server);
        }
        Method setState = server.getClass().getSuperclass().getMethod("setState", getState.getReturnType());

        assertThatThrownBy(() -> setState.invoke(server, started)).hasCauseInstanceOf(IllegalStateException.class);

        assertThat(started).hasToString("STARTED");
        assertThat(getState.invoke(server)).hasToString("STOPPED");
    }
}
