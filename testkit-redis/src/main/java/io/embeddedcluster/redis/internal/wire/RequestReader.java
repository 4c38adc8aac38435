package io.embeddedcluster.redis.internal.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Cuts the bytes of a connection into requests. A request is an array of arguments, or a line of text that a person has typed. */
public final class RequestReader {

    private static final int MOST_LINE_BYTES = 64 << 10;
    private static final long MOST_BULK_BYTES = 512L << 20;
    private static final long MOST_ARGUMENTS = Integer.MAX_VALUE;

    /** The limits for a client that has not given the password. */
    private static final long MOST_STRANGE_BULK_BYTES = 16 << 10;

    private static final long MOST_STRANGE_ARGUMENTS = 10;

    private byte[] waiting = new byte[0];
    private int position;
    private int limit;
    /** The arguments of the present request that have arrived, and how many are missing. */
    private final List<Bytes> arguments = new ArrayList<>();

    private long missingArguments;
    private long argumentBytes;
    private int missingBytes = -1;
    private boolean isStrange;

    /** Adds bytes from the client. */
    public void add(ByteBuffer bytes) {
        int kept = waitingBytes();
        int added = bytes.remaining();
        if (waiting.length - limit < added) {
            // The spare room keeps a long value, which arrives in many pieces, from being copied with each piece.
            waiting = Arrays.copyOfRange(waiting, position, position + kept + Math.max(added, kept / 2));
            position = 0;
            limit = kept;
        }
        bytes.get(waiting, limit, added);
        limit += added;
    }

    /** Sets whether the client must still give the password. Until then, its requests must be short. */
    public void setStrange(boolean isStrange) {
        this.isStrange = isStrange;
    }

    /** {@return a reader that goes on at the same place, without the limits for a client that has not logged in} */
    public RequestReader copy() {
        RequestReader copy = new RequestReader();
        copy.add(ByteBuffer.wrap(waiting, position, waitingBytes()));
        copy.arguments.addAll(arguments);
        copy.missingArguments = missingArguments;
        copy.missingBytes = missingBytes;
        return copy;
    }

    /** {@return how many bytes wait to be read, or belong to a request that is not complete} */
    public long heldBytes() {
        return waitingBytes() + argumentBytes;
    }

    /** {@return how many bytes wait to be read} */
    public int waitingBytes() {
        return limit - position;
    }

    /**
     * Returns the next request, with the name of its command as the first argument; empty if it has not arrived completely.
     *
     * @throws RequestException if the client broke the protocol
     */
    public Optional<List<Bytes>> next() throws RequestException {
        while (true) {
            if (missingArguments == 0) {
                boolean isTyped = waitingBytes() > 0 && waiting[position] != '*';
                int end = endOfLine(isTyped);
                if (end < 0) {
                    return Optional.empty();
                }
                if (isTyped) {
                    List<Bytes> words = InlineRequest.words(takeTypedLine(end));
                    if (!words.isEmpty()) {
                        return Optional.of(words);
                    }
                    continue;
                }
                missingArguments = Math.max(0, takeLength(end, MOST_ARGUMENTS, "invalid multibulk length"));
                if (isStrange && missingArguments > MOST_STRANGE_ARGUMENTS) {
                    throw new RequestException("unauthenticated multibulk length");
                }
            } else if (!readArgument()) {
                return Optional.empty();
            } else if (missingArguments == 0) {
                List<Bytes> request = List.copyOf(arguments);
                arguments.clear();
                argumentBytes = 0;
                return Optional.of(request);
            }
        }
    }

    private boolean readArgument() throws RequestException {
        if (missingBytes < 0) {
            int end = endOfLine(false);
            if (end < 0) {
                return false;
            }
            if (waiting[position] != '$') {
                throw new RequestException("expected '$', got '" + (char) (waiting[position] & 0xff) + "'");
            }
            long length = takeLength(end, MOST_BULK_BYTES, "invalid bulk length");
            if (length < 0) {
                throw new RequestException("invalid bulk length");
            }
            if (isStrange && length > MOST_STRANGE_BULK_BYTES) {
                throw new RequestException("unauthenticated bulk length");
            }
            missingBytes = (int) length;
        }
        if (waitingBytes() < missingBytes + 2) {
            return false;
        }
        arguments.add(Bytes.wrap(Arrays.copyOfRange(waiting, position, position + missingBytes)));
        argumentBytes += missingBytes;
        position += missingBytes + 2; // the line break after the argument
        missingBytes = -1;
        missingArguments--;
        return true;
    }

    /** Takes the line that begins an array or a bulk string. */
    private long takeLength(int end, long most, String problem) throws RequestException {
        long length = Numbers.whole(Bytes.wrap(Arrays.copyOfRange(waiting, position + 1, end)))
                .orElse(Long.MAX_VALUE);
        position = end + 2;
        if (length > most) {
            throw new RequestException(problem);
        }
        return length;
    }

    /** {@return the index at which the next line ends; -1 if the line is not complete} */
    private int endOfLine(boolean isTyped) throws RequestException {
        for (int end = position; end < limit; end++) {
            if (waiting[end] == (isTyped ? '\n' : '\r')) {
                return isTyped || end + 1 < limit ? end : -1;
            }
        }
        if (waitingBytes() > MOST_LINE_BYTES) {
            String type = new String(waiting, position, 1, StandardCharsets.ISO_8859_1);
            throw new RequestException(
                    switch (type) {
                        case "*" -> "too big mbulk count string";
                        case "$" -> "too big bulk count string";
                        default -> "too big inline request";
                    });
        }
        return -1;
    }

    /** A person can type a line break without a carriage return, but a program cannot send one. */
    private Bytes takeTypedLine(int end) {
        int textEnd = end > position && waiting[end - 1] == '\r' ? end - 1 : end;
        Bytes line = Bytes.wrap(Arrays.copyOfRange(waiting, position, textEnd));
        position = end + 1;
        return line;
    }
}
