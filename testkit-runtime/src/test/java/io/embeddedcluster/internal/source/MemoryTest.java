package io.embeddedcluster.internal.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemoryTest {

    private final MeterRegistry meters = new SimpleMeterRegistry();

    private Map<String, Object> memoryFor(Class<?> test) {
        Memory memory = Memory.ofBeans(TestCode.of(test));
        memory.read("the bean meters", meters);
        return memory.values();
    }

    @Test
    void counterIsMemoryOnlyForATestThatUsesMicrometer() {
        Map<String, Object> before = memoryFor(MemoryTest.class);
        Map<String, Object> ofOtherTest = memoryFor(CallOfTestTest.class);

        meters.counter("shipped").increment();

        assertThat(memoryFor(MemoryTest.class)).isNotEqualTo(before);
        assertThat(memoryFor(CallOfTestTest.class)).isEqualTo(ofOtherTest);
    }
}
