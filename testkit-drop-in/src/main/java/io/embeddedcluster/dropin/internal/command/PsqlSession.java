package io.embeddedcluster.dropin.internal.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.embeddedcluster.sql.internal.engine.Login;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * One connection with simple queries. JDBC would hide the tags of the commands, such as {@code INSERT 0 1}, which {@code psql} prints.
 *
 * @spec https://www.postgresql.org/docs/current/protocol-flow.html Message Flow
 */
final class PsqlSession {
    private static final String VERSION_3 = "\0\3\0\0";
    private static final int PLAIN_PASSWORD = 3;

    /** The ids of the integers, of oid, of the floats, of money and of numeric. */
    private static final Set<Integer> NUMBERS = Set.of(20, 21, 23, 26, 700, 701, 790, 1700);

    private static final int TYPE_INDEX = 6;
    private static final int COLUMN_BYTES = 18;

    private final Socket socket;
    private final DataInputStream in;
    private final Login login;
    private final Options options;
    private Optional<PsqlTable> table = Optional.empty();

    PsqlSession(Socket socket, Login login, Options options) throws IOException {
        this.socket = socket;
        this.login = login;
        this.options = options;
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    Output logIn(String database) throws IOException {
        send(
                "",
                VERSION_3
                        + String.join("\0", "user", login.user(), "database", database, "client_encoding", "UTF8", ""));
        return answer();
    }

    Output query(String sql) throws IOException {
        send("Q", sql);
        return answer();
    }

    private void send(String type, String text) throws IOException {
        byte[] body = (text + "\0").getBytes(UTF_8);
        socket.getOutputStream()
                .write(ByteBuffer.allocate(type.length() + Integer.BYTES + body.length)
                        .put(type.getBytes(UTF_8))
                        .putInt(Integer.BYTES + body.length)
                        .put(body)
                        .array());
    }

    private Output answer() throws IOException {
        Output output = Output.NONE;
        table = Optional.empty();
        for (int type = in.read(); type >= 0; type = in.read()) {
            ByteBuffer body = ByteBuffer.wrap(in.readNBytes(in.readInt() - Integer.BYTES));
            switch (type) {
                case 'R' -> authenticate(body.getInt());
                case 'T' -> table = Optional.of(new PsqlTable(each(body, PsqlSession::column), new ArrayList<>()));
                case 'D' -> table.orElseThrow().rows().add(each(body, PsqlSession::value));
                case 'C' -> output = output.then(complete(text(body)));
                case 'E', 'N' -> output = output.then(Output.failure(type == 'E' ? 1 : 0, message(body)));
                case 'G', 'H' ->
                    throw new IllegalArgumentException("COPY with the client (expected: INSERT or SELECT)");
                case 'Z' -> {
                    return output;
                }
                default -> {}
            }
        }
        throw new EOFException(output.err().strip());
    }

    private void authenticate(int method) throws IOException {
        if (method == PLAIN_PASSWORD) {
            send("p", login.password());
        } else if (method != 0) {
            throw new IllegalArgumentException("the login of the server (expected: no --auth in POSTGRES_INITDB_ARGS)");
        }
    }

    private Output complete(String tag) {
        boolean showsTag =
                !options.has("-q|--quiet") && (table.isEmpty() || tag.matches("(INSERT|UPDATE|DELETE|MERGE) .*"));
        String rows = table.map(found -> found.print(options)).orElse("");
        table = Optional.empty();
        return Output.of(rows + (showsTag ? tag + "\n" : ""));
    }

    private static <T> List<T> each(ByteBuffer body, Function<ByteBuffer, T> reader) {
        return IntStream.range(0, body.getShort())
                .mapToObj(index -> reader.apply(body))
                .toList();
    }

    private static PsqlTable.Column column(ByteBuffer body) {
        String name = text(body);
        return new PsqlTable.Column(
                name, NUMBERS.contains(take(body, COLUMN_BYTES).getInt(TYPE_INDEX)));
    }

    private static String value(ByteBuffer body) {
        return UTF_8.decode(take(body, Math.max(0, body.getInt()))).toString();
    }

    private static String message(ByteBuffer body) {
        StringBuilder message = new StringBuilder();
        for (String field = text(body); !field.isEmpty(); field = text(body)) {
            String value = field.substring(1);
            message.append(
                    switch (field.charAt(0)) {
                        case 'S' -> value + ":  ";
                        case 'M' -> value;
                        case 'D' -> "\nDETAIL:  " + value;
                        case 'H' -> "\nHINT:  " + value;
                        default -> "";
                    });
        }
        return message.toString();
    }

    private static String text(ByteBuffer body) {
        int length = 0;
        while (body.get(body.position() + length) != 0) {
            length++;
        }
        return UTF_8.decode(take(body, length + 1).limit(length)).toString();
    }

    private static ByteBuffer take(ByteBuffer body, int length) {
        ByteBuffer part = body.slice(body.position(), length);
        body.position(body.position() + length);
        return part;
    }
}
