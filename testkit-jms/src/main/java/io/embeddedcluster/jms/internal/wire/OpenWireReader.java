package io.embeddedcluster.jms.internal.wire;

import io.embeddedcluster.internal.config.Limit;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the commands of one direction of OpenWire, in the versions 9 to 12. A command can put an object into a cache, and later commands name only its place.
 * So this class must read each command up to its last cached field.
 *
 * @spec https://activemq.apache.org/components/classic/documentation/openwire-version-2-specification OpenWire version 2, whose encoding the later versions keep
 */
final class OpenWireReader {

    static final int FIRST_MESSAGE = 23;
    static final int LAST_MESSAGE = 29;

    private static final int LEAST_VERSION = 9;
    private static final int MOST_VERSION = 12;

    /**
     * The nesting depth of the structures in an OpenWire command that the testkit's proxy in front of a broker can
     * decode. After a deeper command, the proxy only forwards the bytes of this connection, so faults can no longer hit
     * individual requests.
     */
    @Limit("JMS")
    private static final int MOST_DEPTH = 16;

    private static final String MESSAGE = "izccccncsiszlbnlsyyncziAlszzAllZ";

    /** An object of the protocol with its fields, which can be null. */
    record Struct(int type, List<@Nullable Object> fields) {

        @Nullable
        Struct struct(int index) {
            return fields.get(index) instanceof Struct nested ? nested : null;
        }

        String text(int index) {
            return fields.get(index) instanceof String text ? text : "";
        }

        long number(int index) {
            return fields.get(index) instanceof Number number ? number.longValue() : 0;
        }

        boolean flag(int index) {
            return Boolean.TRUE.equals(fields.get(index));
        }
    }

    /** What one end offers in its first frame, or what both ends have agreed on. */
    record Format(int version, boolean isTight, boolean hasCache, boolean lacksSizes, long mostFrameBytes) {

        static Format read(ByteBuffer frame) {
            int version = frame.position(13).getInt(); // behind the size, the type and "ActiveMQ"
            Map<String, Long> options = new TreeMap<>();
            for (int left = frame.get() == 0 ? 0 : frame.position(22).getInt(); left > 0; left--) {
                options.put(Frames.text(frame, frame.getChar()), option(frame));
            }
            return new Format(
                    version,
                    options.getOrDefault("TightEncodingEnabled", 0L) != 0,
                    options.getOrDefault("CacheEnabled", 0L) != 0,
                    options.getOrDefault("SizePrefixDisabled", 0L) != 0,
                    options.getOrDefault("MaxFrameSize", Long.MAX_VALUE));
        }

        private static long option(ByteBuffer frame) {
            return switch (frame.get()) {
                case 0 -> 0; // null
                case 1, 2 -> frame.get();
                case 3, 4 -> frame.getShort();
                case 5, 8 -> frame.getInt();
                case 6, 7 -> frame.getLong();
                case 9 -> Frames.take(frame, frame.getChar()).remaining(); // no text matters here
                case 10, 13 -> Frames.take(frame, frame.getInt()).remaining();
                default -> throw new IllegalArgumentException("unknown type of OpenWire option");
            };
        }

        Format with(Format other) {
            int common = Math.min(version, other.version);
            if (common < LEAST_VERSION || common > MOST_VERSION || (lacksSizes && other.lacksSizes)) {
                throw new IllegalArgumentException(
                        "OpenWire " + common + " (expected: 9 to 12, with sizes before the frames)");
            }
            return new Format(
                    common,
                    isTight && other.isTight,
                    hasCache && other.hasCache,
                    false,
                    Math.min(mostFrameBytes, other.mostFrameBytes));
        }
    }

    private final Map<Short, @Nullable Struct> cache = new TreeMap<>();

    Struct read(ByteBuffer frame, Format format) {
        int type = frame.position(Integer.BYTES).get();
        return new Cursor(frame, format).struct(type, 0);
    }

    /**
     * Returns a letter for each field: b byte, i int, l long, z boolean, s text, y bytes, n nested object, c cached object, A array of objects. S and Z exist
     * from version 10 on. Each command begins with its id, and with whether it wants a response.
     */
    private static String layout(int type) {
        return switch (type) {
            case 2 -> "izcsAszzzzzlss"; // broker
            case 3 -> "izcsssAzzzzzs"; // connection
            case 4 -> "izc"; // session
            case 5 -> "izczciizsSszzzbAnzzzA"; // consumer
            case 6 -> "izccAzi"; // producer
            case 7 -> "izccb"; // step of a transaction
            case 8 -> "izccblA"; // destination
            case 9 -> "izcss"; // end of a subscription
            case 10, 11, 14, 15, 16, 17, 18, 19 -> "iz"; // commands without a cached field
            case 12 -> "izcl"; // removal
            case 20 -> "izcclsn"; // pull
            case 21 -> "izccni"; // dispatch
            case 22 -> "izcccbnni"; // acknowledgement
            case 23, 24, 25, 26, 27, 28 -> MESSAGE;
            case 29 -> MESSAGE + "ssz"; // message with a blob
            case 30, 31, 34 -> "izi"; // response, error, response with a number
            case 32 -> "izin"; // response with an object
            case 33 -> "iziA"; // response with objects
            case 100, 101, 102, 103, 120, 124 -> "s"; // queue, topic, both temporary; id of a connection, of a broker
            case 110 -> "Scll"; // id of a message
            case 111 -> "lc"; // id of a local transaction
            case 112 -> "iyy"; // id of an XA transaction
            case 121 -> "sl"; // id of a session
            case 122, 123 -> "sll"; // id of a consumer, of a producer
            default -> throw new IllegalArgumentException("unknown OpenWire type " + type);
        };
    }

    /** In the tight encoding, all booleans of a frame stand before its other fields, as bits. */
    private final class Cursor {

        private final ByteBuffer in;
        private final Format format;
        private final ByteBuffer bits;
        private int bitIndex;

        Cursor(ByteBuffer in, Format format) {
            this.in = in;
            this.format = format;
            int count = format.isTight() ? in.get() & 0xff : 0;
            this.bits = Frames.take(in, count == 0xc0 ? in.get() & 0xff : count == 0x80 ? in.getShort() : count);
        }

        Struct struct(int type, int depth) {
            if (depth > MOST_DEPTH) {
                throw new IllegalArgumentException("OpenWire objects are nested too deep");
            }
            List<@Nullable Object> fields = new ArrayList<>();
            for (char letter : layout(type).toCharArray()) {
                fields.add(field(letter, depth + 1));
            }
            return new Struct(type, fields);
        }

        private @Nullable Object field(char letter, int depth) {
            return switch (letter) {
                case 'b' -> (Object) in.get();
                case 'i' -> in.getInt();
                case 'l' -> int64();
                case 'z' -> flag();
                case 's' -> text();
                case 'y' -> flag() ? Frames.take(in, in.getInt()) : null;
                case 'n' -> nested(depth);
                case 'c' -> format.hasCache() ? cached(depth) : nested(depth);
                case 'A' -> array(depth);
                default -> format.version() == LEAST_VERSION ? null : field(Character.toLowerCase(letter), depth);
            };
        }

        private boolean flag() {
            if (!format.isTight()) {
                return in.get() != 0;
            }
            int index = bitIndex++;
            return (bits.get(index / Byte.SIZE) >> (index % Byte.SIZE) & 1) != 0;
        }

        private long int64() {
            if (!format.isTight()) {
                return in.getLong();
            }
            if (flag()) {
                return flag() ? in.getLong() : Integer.toUnsignedLong(in.getInt());
            }
            return flag() ? in.getChar() : 0;
        }

        private @Nullable String text() {
            if (!flag()) {
                return null;
            }
            if (format.isTight()) {
                flag(); // whether the text is ASCII
            }
            return Frames.text(in, in.getChar());
        }

        private @Nullable Struct nested(int depth) {
            if (!flag()) {
                return null;
            }
            int type = in.get();
            if (format.isTight() && type >= FIRST_MESSAGE && type <= LAST_MESSAGE && flag()) {
                Frames.take(in, Integer.BYTES + 1); // the message is a frame of its own
                return new Cursor(in, format).struct(type, depth);
            }
            return struct(type, depth);
        }

        private @Nullable Struct cached(int depth) {
            boolean isNew = flag();
            short place = in.getShort();
            if (isNew) {
                cache.put(place, nested(depth));
            }
            return cache.get(place);
        }

        private int array(int depth) {
            int count = flag() ? in.getShort() : 0;
            for (int i = 0; i < count; i++) {
                nested(depth);
            }
            return count;
        }
    }
}
