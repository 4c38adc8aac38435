package io.embeddedcluster.redis.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestReaderTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 1_000, 100_000})
    void requestsAreTheSameInPiecesOfAnySize(int pieceBytes) throws RequestException {
        String value = "0123456789".repeat(500);
        byte[] sent = ("*2\r\n$4\r\nECHO\r\n$5000\r\n" + value + "\r\nPING\r\n*1\r\n$0\r\n\r\n")
                .repeat(3)
                .getBytes(StandardCharsets.US_ASCII);
        RequestReader reader = new RequestReader();
        List<String> read = new ArrayList<>();

        for (int start = 0; start < sent.length; start += pieceBytes) {
            reader.add(ByteBuffer.wrap(sent, start, Math.min(pieceBytes, sent.length - start)));
            for (Optional<List<Bytes>> next = reader.next(); next.isPresent(); next = reader.next()) {
                read.add(next.get().toString());
            }
        }

        assertThat(String.join("", read)).isEqualTo(("[ECHO, " + value + "][PING][]").repeat(3));
        assertThat(reader.waitingBytes()).isZero();
    }
}
