package io.embeddedcluster.sql.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.embeddedcluster.internal.passage.WaitingBytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeded properties of both readers. */
class ProtocolTest {

    /** {@return the bytes of a client, and the bytes of its server} */
    private static List<String> transcript(boolean isMySql) {
        if (isMySql) {
            String ok = "\0\1\0\2\0\0\0";
            String end = "þ\0\0\2\0";
            return List.of(
                    packets(
                            "\1\2" + "\0".repeat(31),
                            "\26insert into orders values (?)",
                            "\27\7\0\0\0",
                            "\3select a from stock"),
                    packets(
                            "\n9\0" + "\0".repeat(13) + "\1\2" + "\0".repeat(16),
                            ok,
                            "\0\7" + "\0".repeat(10),
                            ok,
                            "\1",
                            "\3def",
                            end,
                            "\1a",
                            end));
        }
        return List.of(
                "\0\0\0\11\0\3\0\0\0"
                        + messages(
                                "Pa\0insert into orders values ($1)\0\0\0",
                                "H",
                                "B\0a\0",
                                "E\0",
                                "S",
                                "Qselect a from stock\0"),
                messages("R\0\0\0\0", "ZI", "1", "2", "CINSERT 0 1\0", "ZI", "T", "D", "CSELECT 1\0", "ZI"));
    }

    private static String packets(String... payloads) {
        return Stream.of(payloads)
                .map(each -> (char) each.length() + "\0\0\0" + each)
                .collect(Collectors.joining());
    }

    private static String messages(String... typesAndBodies) {
        return Stream.of(typesAndBodies)
                .map(each -> each.charAt(0) + "\0\0\0" + (char) (each.length() + 3) + each.substring(1))
                .collect(Collectors.joining());
    }

    /** One direction, whose bytes arrive in random pieces. */
    private record Source(ByteBuffer rest, WaitingBytes arrived, Random random) {
        Source(String bytes, Random random) {
            this(StandardCharsets.ISO_8859_1.encode(bytes), new WaitingBytes(), random);
        }

        <T> T next(Function<WaitingBytes, T> reader) {
            T next = reader.apply(arrived);
            while (next == null && rest.hasRemaining()) {
                byte[] piece = new byte[Math.min(rest.remaining(), 1 + random.nextInt(9))];
                rest.get(piece);
                arrived.add(ByteBuffer.wrap(piece));
                next = reader.apply(arrived);
            }
            return next;
        }
    }

    private static List<String> read(boolean isMySql, List<String> transcript, Random random) {
        Protocol protocol = isMySql ? new MySqlProtocol(false) : new PostgresProtocol(false, null, any -> {});
        Source client = new Source(transcript.get(0), random);
        Source server = new Source(transcript.get(1), random);
        List<String> seen = new ArrayList<>();
        boolean isOpen = !isMySql || server.next(protocol::nextMessage) != null;
        for (Request request = client.next(protocol::nextRequest);
                isOpen && request != null;
                request = client.next(protocol::nextRequest)) {
            protocol.expectAnswer(request.bytes());
            while (isOpen && !protocol.isAnswered()) {
                isOpen = server.next(protocol::nextMessage) != null;
            }
            request.statements()
                    .forEach(each ->
                            seen.add(each.words() + " " + protocol.session().rowCount()));
        }
        return seen;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void piecesChangeNothing(boolean isMySql) {
        for (int seed = 0; seed < 200; seed++) {
            assertThat(read(isMySql, transcript(isMySql), new Random(seed)))
                    .as("seed %d", seed)
                    .hasSize(3)
                    .endsWith("INSERT into orders 1", "SELECT from stock 1");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void changedBytesCauseOnlyTheExceptionsThatAConnectionHandles(boolean isMySql) {
        Random random = new Random(1);
        List<Throwable> failures = IntStream.range(0, 5_000)
                .mapToObj(any -> catchThrowable(() -> read(
                        isMySql,
                        transcript(isMySql).stream()
                                .map(bytes -> changed(bytes, random))
                                .toList(),
                        random)))
                .filter(Objects::nonNull)
                .toList();

        assertThat(failures)
                .isNotEmpty()
                .hasOnlyElementsOfTypes(
                        IllegalArgumentException.class,
                        IndexOutOfBoundsException.class,
                        BufferUnderflowException.class,
                        UnreadableException.class);
    }

    private static String changed(String bytes, Random random) {
        char[] all = bytes.toCharArray();
        all[random.nextInt(all.length)] = (char) random.nextInt(256);
        return new String(all);
    }

    @Test
    void oversizedMessageIsRefusedAtItsHead() {
        assertThatThrownBy(() -> read(false, List.of("\177\0\0\0\0\3\0\0", ""), new Random(1)))
                .hasMessage("a message has 2130706432 bytes (expected: 8 to 134217728)");
    }
}
