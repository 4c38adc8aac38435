package io.embeddedcluster.spring;

import io.embeddedcluster.internal.explore.run.hook.ClientHooks;
import io.embeddedcluster.support.HookFits;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpringHooksTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "io.embeddedcluster.rabbitmq.internal.catalog.RabbitTraffic",
                "io.embeddedcluster.jms.internal.catalog.JmsTraffic"
            })
    void eachHookFitsSpring(String traffic) throws ReflectiveOperationException {
        HookFits.assertAllFit(HookFits.ofClients(traffic).stream()
                .filter(HookFits::isInSpring)
                .toList());
    }

    @Test
    void hookFitsKafkaStreams() {
        HookFits.assertAllFit(List.of(ClientHooks.STREAMS_DEFAULT));
    }
}
