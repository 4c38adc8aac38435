package io.embeddedcluster.internal.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An operation is a number here: its beginning, which is negative until the answer. */
class OperationRecordingTest {

    private final Numbers recording = new Numbers();

    @BeforeEach
    void start() {
        recording.start();
    }

    @AfterEach
    void close() {
        recording.close();
    }

    @Test
    void anAnswerReplacesOnlyItsOwnRequest() {
        recording.begin("a", List.of(-1L));
        recording.begin("b", List.of(-2L));
        recording.end("b", List.of(2L));

        assertThat(recording.operations()).containsExactly(-1L, 2L);
    }

    @Test
    void clearForgetsARequestOnlyIfItCanGetNoAnswer() {
        recording.begin("a", List.of(-1L));
        recording.begin("b", List.of(-2L));
        recording.giveUp("a");
        assertThat(recording.operations()).containsExactly(-1L, -2L);

        recording.clear();
        assertThat(recording.operations()).containsExactly(-2L);
    }

    @Test
    void theOldestOfTooManyRequestsStaysUnanswered() {
        for (long micros = 1; micros <= OperationRecording.MAX_UNANSWERED + 1; micros++) {
            recording.begin(micros, List.of(-micros));
        }
        recording.end(1L, List.of(1L));
        recording.end(2L, List.of(2L));

        assertThat(recording.operations().subList(0, 3)).containsExactly(-1L, 2L, -3L);
    }

    private static final class Numbers extends OperationRecording<Long> {

        Numbers() {
            super(() -> 0);
        }

        @Override
        protected byte[] encode(Long operation) {
            return ByteBuffer.allocate(Long.BYTES).putLong(operation).array();
        }

        @Override
        protected Function<ByteBuffer, Long> newDecoder() {
            return ByteBuffer::getLong;
        }

        @Override
        protected long beginMicros(Long operation) {
            return Math.abs(operation);
        }
    }
}
