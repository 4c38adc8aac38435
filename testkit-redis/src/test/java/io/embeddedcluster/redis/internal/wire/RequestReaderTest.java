package io.embeddedcluster.redis.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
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

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void readerSkipsLongRequestsAndKeepsTheOthers(long seed) throws RequestException {
        Random random = new Random(seed);
        StringBuilder text = new StringBuilder();
        List<String> expected = new ArrayList<>();
        for (int request = 0; request < 30; request++) {
            int kind = random.nextInt(4);
            List<String> words = Collections.nCopies(
                    kind == 0 ? 5_000 : 1 + random.nextInt(3), "x".repeat(kind == 1 ? 100_000 : random.nextInt(20)));
            text.append('*').append(words.size()).append("\r\n");
            words.forEach(word -> text.append('$')
                    .append(word.length())
                    .append("\r\n")
                    .append(word)
                    .append("\r\n"));
            expected.add(kind < 2 ? "skipped" : words.toString());
        }
        byte[] sent = text.toString().getBytes(StandardCharsets.US_ASCII);
        RequestReader reader = new RequestReader(() -> 100_000);
        List<String> read = new ArrayList<>();
        for (int start = 0, length; start < sent.length; start += length) {
            length = Math.min(1 + random.nextInt(1 << random.nextInt(14)), sent.length - start);
            reader.add(ByteBuffer.wrap(sent, start, length));
            reader = random.nextInt(10) == 0 ? reader.copy() : reader;
            for (Optional<List<Bytes>> next = reader.next(); next.isPresent(); next = reader.next()) {
                read.add(
                        RequestReader.isTooLong(next.get())
                                ? "skipped"
                                : next.get().toString());
            }
        }

        assertThat(read).isEqualTo(expected);
        assertThat(reader.heldBytes()).isZero();
    }
}
