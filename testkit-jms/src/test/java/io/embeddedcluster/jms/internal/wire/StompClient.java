package io.embeddedcluster.jms.internal.wire;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;

/** A client of STOMP 1.2. It asks for a receipt for all frames but acknowledgements. */
final class StompClient implements Client {

    private static final int WAIT_MILLIS = 30_000;

    private final Socket socket;
    private final InputStream in;
    private final boolean isArtemis;
    private final boolean isTransacted;
    private final Deque<String> messages = new ArrayDeque<>();
    private int transactionCount;

    StompClient(String address, boolean isArtemis, boolean isTransacted) throws IOException {
        URI uri = URI.create("tcp://" + address);
        this.socket = new Socket(uri.getHost(), uri.getPort());
        this.isArtemis = isArtemis;
        this.isTransacted = isTransacted;
        socket.setSoTimeout(WAIT_MILLIS);
        this.in = new BufferedInputStream(socket.getInputStream());
        write("CONNECT\naccept-version:1.2\nhost:localhost\n", "");
        await("CONNECTED");
        begin();
    }

    private void begin() throws IOException {
        if (isTransacted) {
            transactionCount++;
            ask("BEGIN\n" + transaction(), "");
        }
    }

    private String transaction() {
        return isTransacted ? "transaction:t" + transactionCount + "\n" : "";
    }

    private String headers(Destination destination, String typeHeader) {
        return isArtemis
                ? "destination:" + destination.name() + "\n" + typeHeader
                        + (destination.isTopic() ? ":MULTICAST\n" : ":ANYCAST\n")
                : "destination:" + (destination.isTopic() ? "/topic/" : "/queue/") + destination.name() + "\n";
    }

    @Override
    public void send(Destination target, String text) throws IOException {
        ask("SEND\npersistent:true\n" + headers(target, "destination-type") + transaction(), text);
    }

    @Override
    public void subscribe(Destination source) throws IOException {
        ask("SUBSCRIBE\nid:1\nack:client-individual\n" + headers(source, "subscription-type"), "");
    }

    @Override
    public String receive() throws IOException {
        String message = messages.isEmpty() ? await("MESSAGE") : messages.remove();
        write(
                "ACK\nid:"
                        + message.lines()
                                .filter(line -> line.startsWith("ack:"))
                                .findFirst()
                                .orElseThrow()
                                .substring(4) + "\n" + transaction(),
                "");
        return message.substring(message.indexOf("\n\n") + 2);
    }

    @Override
    public void commit() throws IOException {
        ask("COMMIT\n" + transaction(), "");
        begin();
    }

    @Override
    public void rollback() throws IOException {
        ask("ABORT\n" + transaction(), "");
        begin();
    }

    private void ask(String head, String body) throws IOException {
        write(head + "receipt:mine\n", body);
        String receipt = await("RECEIPT");
        if (!receipt.contains("receipt-id:mine")) {
            throw new IllegalStateException("the client has not asked for " + receipt);
        }
    }

    private void write(String head, String body) throws IOException {
        socket.getOutputStream().write((head + "\n" + body + "\0\n").getBytes(StandardCharsets.UTF_8));
    }

    private String await(String command) throws IOException {
        String frame = read();
        for (; frame.startsWith("MESSAGE") && !frame.startsWith(command); frame = read()) {
            messages.add(frame);
        }
        if (!frame.startsWith(command)) {
            throw new IllegalStateException("expected " + command + ", but got " + frame);
        }
        return frame;
    }

    private String read() throws IOException {
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        for (int next = in.read(); next != 0; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            frame.write(next);
        }
        return frame.toString(StandardCharsets.UTF_8).stripLeading();
    }

    @Override
    public void close() {
        try (socket) {
            ask("DISCONNECT\n", "");
        } catch (IOException connectionIsBroken) {
            // A fault has ended the connection.
        }
    }
}
