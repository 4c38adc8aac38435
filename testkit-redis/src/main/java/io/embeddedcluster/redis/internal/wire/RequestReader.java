package io.embeddedcluster.redis.internal.wire;

import io.embeddedcluster.internal.config.Limit;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Cuts the bytes of a connection into requests. A request is an array of arguments, or a line of text that a person has typed. */
public final class RequestReader {

    /**
     * The size of an inline command, which is a request in one line of plain text. As in Redis, a longer line gets a protocol error,
     * and the server closes the connection.
     */
    @Limit("Redis")
    private static final int MOST_LINE_BYTES = 64 << 10;

    /**
     * The size of one argument of a command. As in Redis, a longer argument gets a protocol error, and the server closes the
     * connection.
     */
    @Limit("Redis")
    private static final long MOST_BULK_BYTES = 512L << 20;

    private static final long MOST_ARGUMENTS = Integer.MAX_VALUE;

    /** The limits for a client that has not given the password. */
    private static final long MOST_STRANGE_BULK_BYTES = 16 << 10;

    private static final long MOST_STRANGE_ARGUMENTS = 10;

    /** Stands for a request whose arguments the reader has skipped. */
    private static final Bytes TOO_LONG = Bytes.of("(too long)");

    private static final byte[] NO_BYTES = {};

    /** The reader never skips a request of this size. */
    private static final int SHORT_BYTES = 64 << 10;

    private final LongSupplier mostBytes;
    private byte[] waiting = NO_BYTES;

    /** Whether the array belongs to the sender, so that the reader must not write to it. */
    private boolean isBorrowed;

    private int position;
    private int limit;
    /** The arguments of the present request that have arrived, and how many are missing. */
    private final ArrayList<Bytes> arguments = new ArrayList<>();

    private long missingArguments;
    private long argumentBytes;

    /** How many bytes of the present argument are missing, with the line break after it; -1 before its length. */
    private int missingBytes = -1;

    /** The beginning of an argument that arrives in pieces. The array grows with the pieces, because a damaged length must not allocate much. */
    private byte[] partial = NO_BYTES;

    private int partialLength;
    private boolean isSkipping;
    private boolean isStrange;

    /** Makes a reader for the bytes of another server, or of the disk. */
    public RequestReader() {
        this(() -> Long.MAX_VALUE);
    }

    /** @param mostBytes how much of the heap a request can need at present. The reader skips a longer request */
    public RequestReader(LongSupplier mostBytes) {
        this.mostBytes = mostBytes;
    }

    /** {@return whether the reader has skipped this request} */
    @SuppressWarnings("ReferenceEquality") // a client can send the same text
    public static boolean isTooLong(List<Bytes> request) {
        return request.get(0) == TOO_LONG;
    }

    /** Adds bytes from the client. The reader can keep the buffer, so the caller must not change its content afterwards. */
    public void add(ByteBuffer bytes) {
        int kept = waitingBytes();
        int added = bytes.remaining();
        if (kept == 0 && bytes.hasArray()) {
            waiting = bytes.array();
            position = bytes.arrayOffset() + bytes.position();
            limit = position + added;
            isBorrowed = true;
            bytes.position(bytes.limit());
            return;
        }
        if (isBorrowed || waiting.length - limit < added) {
            // The spare room keeps a long pipeline, which waits behind a command, from being copied with each piece.
            byte[] own = new byte[kept + Math.max(added, kept / 2)];
            System.arraycopy(waiting, position, own, 0, kept);
            waiting = own;
            position = 0;
            limit = kept;
            isBorrowed = false;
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
        RequestReader copy = new RequestReader(mostBytes);
        copy.add(ByteBuffer.wrap(Arrays.copyOfRange(waiting, position, limit)));
        copy.arguments.addAll(arguments);
        copy.missingArguments = missingArguments;
        copy.missingBytes = missingBytes;
        copy.argumentBytes = argumentBytes;
        copy.partial = partial.clone();
        copy.partialLength = partialLength;
        copy.isSkipping = isSkipping;
        return copy;
    }

    /** {@return how many bytes wait to be read, and how much of the heap the request needs that is not complete} */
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
        Optional<List<Bytes>> request = read();
        if (position == limit) {
            waiting = NO_BYTES;
            position = 0;
            limit = 0;
        }
        return request;
    }

    private Optional<List<Bytes>> read() throws RequestException {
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
                List<Bytes> request = isSkipping ? List.of(TOO_LONG) : copyOfArguments();
                forgetArguments();
                isSkipping = false;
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
            missingBytes = (int) length + 2;
            argumentBytes += isSkipping ? 0 : HeapCost.ofElement(length);
            if (argumentBytes > SHORT_BYTES && argumentBytes > mostBytes.getAsLong()) {
                forgetArguments();
                isSkipping = true;
            }
        }
        if (partialLength == 0 && missingBytes >= 2 && missingBytes <= waitingBytes() && !isSkipping) {
            arguments.add(Bytes.wrap(Arrays.copyOfRange(waiting, position, position + missingBytes - 2)));
            position += missingBytes;
        } else if (!readPiece()) {
            return false;
        }
        missingBytes = -1;
        missingArguments--;
        return true;
    }

    /** Returns whether this was the last piece of the argument. */
    private boolean readPiece() {
        int arrived = Math.min(missingBytes, waitingBytes());
        if (!isSkipping) {
            keep(Math.clamp(missingBytes - 2L, 0, arrived));
        }
        position += arrived;
        missingBytes -= arrived;
        if (missingBytes > 0) {
            return false;
        }
        if (!isSkipping) {
            arguments.add(Bytes.wrap(partial));
        }
        partial = NO_BYTES;
        partialLength = 0;
        return true;
    }

    /** Adds some waiting bytes to the present argument. With the last bytes, the array has the length of the argument. */
    private void keep(int count) {
        if (partialLength + count > partial.length) {
            partial = Arrays.copyOf(
                    partial, (int) Math.min(partialLength + missingBytes - 2L, 4L * partialLength + count));
        }
        System.arraycopy(waiting, position, partial, partialLength, count);
        partialLength += count;
    }

    /** The usual requests need no second array. */
    private List<Bytes> copyOfArguments() {
        return switch (arguments.size()) {
            case 2 -> List.of(arguments.get(0), arguments.get(1));
            case 3 -> List.of(arguments.get(0), arguments.get(1), arguments.get(2));
            default -> List.copyOf(arguments);
        };
    }

    private void forgetArguments() {
        arguments.clear();
        if (argumentBytes > SHORT_BYTES) {
            arguments.trimToSize();
        }
        argumentBytes = 0;
    }

    /** Takes the line that begins an array or a bulk string. */
    private long takeLength(int end, long most, String problem) throws RequestException {
        long length = number(position + 1, end);
        position = end + 2;
        if (length > most) {
            throw new RequestException(problem);
        }
        return length;
    }

    /** Reads the usual short lengths without an object. */
    private long number(int from, int to) {
        boolean isPlain = to > from && to - from < 10 && waiting[from] != '0';
        long number = 0;
        for (int index = from; isPlain && index < to; index++) {
            isPlain = waiting[index] >= '0' && waiting[index] <= '9';
            number = 10 * number + waiting[index] - '0';
        }
        return isPlain
                ? number
                : Numbers.whole(Bytes.wrap(Arrays.copyOfRange(waiting, from, to)))
                        .orElse(Long.MAX_VALUE);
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
