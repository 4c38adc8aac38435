package io.embeddedcluster.rabbitmq.oracle;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** A socket that sends any frames. It answers only the errors of a server, and keeps all that it gets as events. */
final class RawConnection implements AutoCloseable {
    static final int METHOD = 1;
    static final int HEADER = 2;
    static final int BODY = 3;
    static final int LIMIT_MILLIS = Integer.getInteger("oracle.millis", 30_000);

    private static final int MOST_SHOWN_BYTES = 40;

    /** One method with its message, a heartbeat, or the end of the socket. */
    record Event(int channel, List<String> words) {
        String name() {
            return words.get(0);
        }
    }

    /** A channel that is open, as far as the client knows. */
    static final class Channel {
        final NavigableSet<Long> unacked = new TreeSet<>();
        final NavigableSet<Long> unconfirmed = new TreeSet<>();
        boolean hasConfirms;
        boolean isClosing;
        long publishedCount;
        private boolean awaitsBarrier;
    }

    final List<Event> events = new ArrayList<>();
    final Map<Integer, Channel> channels = new TreeMap<>();

    private final Socket socket = new Socket();
    private final DataInputStream in;
    private final StringBuilder unsent = new StringBuilder();
    private boolean isUsable = true;
    private boolean hasEnded;

    RawConnection(InetSocketAddress address) {
        try {
            socket.connect(address, LIMIT_MILLIS);
            socket.setSoTimeout(LIMIT_MILLIS);
            socket.setTcpNoDelay(true);
            in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends the whole handshake, and keeps only its errors. */
    void logIn(String virtualHost, String user, String password) {
        write("AMQP\0\0\11\1");
        method(
                0,
                "start-ok",
                "{capabilities={consumer_cancel_notify=true,authentication_failure_close=true}}",
                "PLAIN",
                "%00" + user + "%00" + password);
        method(0, "tune-ok", "2047", "131072");
        method(0, "open", virtualHost);
        readUntil(() -> !isUsable || has("open-ok"));
        events.removeIf(event -> !event.name().equals("disconnect"));
    }

    boolean isUsable() {
        return isUsable;
    }

    boolean has(String namePattern) {
        return events.stream().anyMatch(event -> event.name().matches(namePattern));
    }

    /** {@return a channel, which this method opens if it is not open} */
    Channel channel(int number) {
        if (!channels.containsKey(number)) {
            method(number, "channel");
            readUntil(() -> !isUsable || has("channel-ok"));
            if (events.removeIf(event -> event.name().equals("channel-ok"))) {
                channels.put(number, new Channel());
            }
        }
        return channels.getOrDefault(number, new Channel());
    }

    void method(int channel, String verb, String... arguments) {
        frame(METHOD, channel, Requests.method(verb, List.of(arguments)));
    }

    void frame(int type, int channel, String payload) {
        write(new Bytes().number(type, 1).number(channel, 2).number(payload.length(), 4) + payload + (char) 0xCE);
    }

    void write(String bytes) {
        unsent.append(bytes);
    }

    void flush() {
        try {
            socket.getOutputStream().write(unsent.toString().getBytes(ISO_8859_1));
        } catch (IOException closedByTheServer) {
            // The next read finds the server's last words and the end.
        }
        unsent.setLength(0);
    }

    /** Returns when each channel has served all earlier methods. {@code access.request} has no effect on a server. */
    void barrier() {
        channels.forEach((number, channel) -> {
            channel.awaitsBarrier = true;
            if (!channel.isClosing) {
                method(number, "access");
            }
        });
        readUntil(() -> channels.values().stream().noneMatch(channel -> channel.awaitsBarrier));
    }

    /** Reads until a condition holds or the socket ends. A server that is silent for too long causes an event. */
    void readUntil(BooleanSupplier condition) {
        try {
            for (flush(); !hasEnded && !condition.getAsBoolean(); flush()) {
                read();
            }
        } catch (SocketTimeoutException e) {
            events.add(new Event(0, List.of("silence")));
        } catch (EOFException | SocketException e) {
            if (isUsable) {
                events.add(new Event(0, List.of("end")));
            }
            close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void read() throws IOException {
        int type = in.readUnsignedByte();
        if (type == 'A') {
            events.add(new Event(0, List.of("protocol", "A" + new String(in.readNBytes(7), ISO_8859_1))));
            return;
        }
        int number = in.readUnsignedShort();
        Answers payload = new Answers(payload());
        List<String> words = type == METHOD ? payload.method() : List.of(type == 8 ? "heartbeat" : "frame-" + type);
        if (List.of("deliver", "get-ok", "return").contains(words.get(0))) {
            readMessage(words);
        }
        on(new Event(number, words), channels.getOrDefault(number, new Channel()));
    }

    private ByteBuffer payload() throws IOException {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        if (in.readUnsignedByte() != 0xCE) {
            throw new IOException("a frame has no end");
        }
        return ByteBuffer.wrap(bytes);
    }

    private ByteBuffer payloadOf(int type) throws IOException {
        if (in.readUnsignedByte() != type) {
            throw new IOException("a message lacks a frame of the type " + type);
        }
        in.readUnsignedShort();
        return payload();
    }

    private void readMessage(List<String> words) throws IOException {
        Answers header = new Answers(payloadOf(HEADER).position(4));
        long leftBytes = header.number(8);
        words.add(header.properties());
        while (leftBytes > 0) {
            ByteBuffer part = payloadOf(BODY);
            leftBytes -= part.limit();
            words.add(
                    part.limit() > MOST_SHOWN_BYTES
                            ? part.limit() + "#" + part.hashCode()
                            : new Answers(part).text(part.limit()));
        }
    }

    private void on(Event event, Channel channel) {
        List<String> words = event.words();
        switch (event.name()) {
            case "access-ok" -> {
                if (channel.awaitsBarrier) {
                    channel.awaitsBarrier = false;
                    return;
                }
            }
            case "heartbeat" -> {
                // The number of heartbeats depends on the load of the machine.
                if (has("heartbeat")) {
                    return;
                }
            }
            case "ack", "nack" -> {
                confirmed(event, channel);
                return;
            }
            case "return" -> words.add(channel.hasConfirms && channel.unconfirmed.isEmpty() ? "after its confirm" : "");
            case "deliver" -> channel.unacked.add(Long.valueOf(words.get(2)));
            case "get-ok" -> channel.unacked.add(Long.valueOf(words.get(1)));
            case "close", "close-ok" -> {
                if (event.name().equals("close")) {
                    method(event.channel(), "close-ok");
                }
                channels.remove(event.channel());
            }
            case "disconnect", "disconnect-ok" -> {
                if (event.name().equals("disconnect")) {
                    method(0, "disconnect-ok");
                }
                channels.clear();
                isUsable = false;
            }
            default -> {}
        }
        events.add(event);
    }

    /** A server groups its confirms at will, so each message gets an event of its own. */
    private void confirmed(Event event, Channel channel) {
        long number = Long.parseLong(event.words().get(1));
        int flags = Integer.parseInt(event.words().get(2));
        if (!channel.unconfirmed.contains(number)) {
            events.add(event);
        }
        NavigableSet<Long> ended = channel.unconfirmed.subSet((flags & 1) == 0 ? number : 0, true, number, true);
        ended.forEach(each -> events.add(
                new Event(event.channel(), List.of(event.name(), each.toString(), "flags=" + (flags & ~1)))));
        ended.clear();
    }

    @Override
    public void close() {
        isUsable = false;
        hasEnded = true;
        channels.clear();
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
