package io.embeddedcluster.internal.kafka.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.host.DiskFile;
import io.embeddedcluster.internal.host.MemoryDisk;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogSegmentTest {

    private final List<String> calls = new ArrayList<>();
    private final DiskFile file = recorded(new MemoryDisk().mount(Runnable::run).open("segment"));

    @Test
    void whatIsThereIsCountedWithoutReadingIt() {
        LogSegment segment = new LogSegment(file, 0);
        RecordBatch first = LogFixture.batch("a").placedAt(0, 0);
        RecordBatch second = LogFixture.batch("b", "c").placedAt(1, 0);
        segment.append(first.bytes(), List.of(first));
        segment.append(second.bytes(), List.of(second));
        calls.clear();

        LogRead found = segment.read(0, Integer.MAX_VALUE, 3, true);

        assertThat(found.sizeBytes()).isEqualTo(first.sizeBytes() + second.sizeBytes());
        assertThat(calls).doesNotContain("read", "readParts");
        assertThat(found.bytes().remaining()).isEqualTo(found.sizeBytes());
        assertThat(calls).containsOnlyOnce("readParts").doesNotContain("read");
    }

    private DiskFile recorded(DiskFile target) {
        return (DiskFile) Proxy.newProxyInstance(
                DiskFile.class.getClassLoader(), new Class<?>[] {DiskFile.class}, (proxy, method, arguments) -> {
                    calls.add(method.getName());
                    return method.invoke(target, arguments);
                });
    }
}
