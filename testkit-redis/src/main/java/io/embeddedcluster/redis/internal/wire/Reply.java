package io.embeddedcluster.redis.internal.wire;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/** A reply to a client. Some replies have another form in version 3 of the protocol than in version 2. */
public sealed interface Reply {

    /** Done. */
    Reply OK = new Status("OK");

    /** No value, as from {@code GET} of a missing key. */
    Reply NULL = new Null('$');

    /** No array, as from a {@code BLPOP} that ends without a value. */
    Reply NULL_ARRAY = new Null('*');

    /** The frame of an element has fewer bytes than this beside its content. */
    int ELEMENT_BYTES = 16;

    /** No limit refuses a reply of this size. */
    int SHORT_BYTES = 256;

    /** Writes this reply in the version of the writer. */
    void writeTo(ReplyWriter writer);

    /** {@return about how many bytes this reply has on the wire; rather too many than too few} */
    long sizeBytes();

    private static long sizeOf(List<Reply> replies) {
        long bytes = 0;
        for (Reply reply : replies) {
            bytes += reply.sizeBytes();
        }
        return bytes;
    }

    /** {@return the values and the numbers in an array or a map, as texts} */
    static List<String> words(Reply reply) {
        return !(reply instanceof Many many)
                ? List.of()
                : many.elements.stream()
                        .map(part -> part instanceof Bulk bulk
                                ? bulk.bytes.text()
                                : part instanceof Whole whole ? Long.toString(whole.number) : "")
                        .toList();
    }

    /** {@return a number} */
    static Reply of(long number) {
        return new Whole(number);
    }

    /** {@return 1 or 0} */
    static Reply of(boolean truth) {
        return new Whole(truth ? 1 : 0);
    }

    /** {@return a value} */
    static Reply of(Bytes bytes) {
        return new Bulk(bytes);
    }

    /** {@return a value in UTF-8} */
    static Reply of(String text) {
        return new Bulk(Bytes.of(text));
    }

    /** {@return an array} */
    static Reply of(List<? extends Reply> elements) {
        return new Many('*', List.copyOf(elements));
    }

    /** {@return an array} */
    static Reply array(Reply... elements) {
        return of(Arrays.asList(elements));
    }

    /** {@return a set; in version 2 an array} */
    static Reply set(List<? extends Reply> elements) {
        return new Many('~', List.copyOf(elements));
    }

    /**
     * Returns a map; in version 2 an array.
     *
     * @param keysAndValues each key before its value
     */
    static Reply map(List<? extends Reply> keysAndValues) {
        return new Many('%', List.copyOf(keysAndValues));
    }

    /** {@return an array of values in UTF-8} */
    static Reply texts(Collection<String> texts) {
        return of(texts.stream().map(Reply::of).toList());
    }

    /** {@return a map} Each name stands before its value, which is a reply, a number or a text. */
    static Reply fields(Object... namesAndValues) {
        return map(Arrays.stream(namesAndValues)
                .map(each -> each instanceof Reply reply
                        ? reply
                        : each instanceof Number number ? of(number.longValue()) : of(each.toString()))
                .toList());
    }

    /** {@return a message that answers no request; in version 2 an array} */
    static Reply push(Reply... elements) {
        return new Many('>', List.of(elements));
    }

    /** {@return an error; the first word of the text is its code, as in {@code ERR syntax error}} */
    static Reply error(String text) {
        return new Failure(text);
    }

    /** A short text without line breaks. */
    record Status(String text) implements Reply {
        @Override
        public long sizeBytes() {
            return (long) ELEMENT_BYTES + text.length();
        }

        @Override
        public void writeTo(ReplyWriter writer) {
            writer.line('+', text);
        }
    }

    /** An error. */
    record Failure(String text) implements Reply {
        @Override
        public long sizeBytes() {
            return (long) ELEMENT_BYTES + text.length();
        }

        @Override
        public void writeTo(ReplyWriter writer) {
            // The text can quote the request. A line break in it must not begin another reply.
            writer.line('-', text.replace('\r', ' ').replace('\n', ' '));
        }
    }

    /** An integer. */
    record Whole(long number) implements Reply {
        @Override
        public long sizeBytes() {
            return ELEMENT_BYTES + Long.BYTES;
        }

        @Override
        public void writeTo(ReplyWriter writer) {
            writer.line(':', Long.toString(number));
        }
    }

    /** Any bytes. */
    record Bulk(Bytes bytes) implements Reply {
        @Override
        public long sizeBytes() {
            return (long) ELEMENT_BYTES + bytes.length();
        }

        @Override
        public void writeTo(ReplyWriter writer) {
            writer.bulk('$', bytes);
        }
    }

    /**
     * No value.
     *
     * @param type of what is missing, in version 2
     */
    record Null(char type) implements Reply {
        @Override
        public long sizeBytes() {
            return ELEMENT_BYTES;
        }

        @Override
        public void writeTo(ReplyWriter writer) {
            if (writer.isThird()) {
                writer.line('_', "");
            } else {
                writer.line(type, "-1");
            }
        }
    }

    /** A floating-point number; in version 2 its text. */
    record Real(double number) implements Reply {
        @Override
        public long sizeBytes() {
            return 2 * ELEMENT_BYTES;
        }

        @Override
        public void writeTo(ReplyWriter writer) {
            if (writer.isThird()) {
                writer.line(',', Numbers.text(number));
            } else {
                writer.bulk('$', Bytes.of(Numbers.text(number)));
            }
        }
    }

    /**
     * A floating-point number with a text of its own; in version 2 the text.
     *
     * @param text which does not have the shortest form of {@link Real}
     */
    record Decimal(String text) implements Reply {
        @Override
        public long sizeBytes() {
            return (long) ELEMENT_BYTES + text.length();
        }

        @Override
        public void writeTo(ReplyWriter writer) {
            if (writer.isThird()) {
                writer.line(',', text);
            } else {
                writer.bulk('$', Bytes.of(text));
            }
        }
    }

    /** A text for people; in version 2 a value. */
    record Verbatim(String text) implements Reply {
        @Override
        public long sizeBytes() {
            return (long) ELEMENT_BYTES + text.length();
        }

        @Override
        public void writeTo(ReplyWriter writer) {
            if (writer.isThird()) {
                writer.bulk('=', Bytes.of("txt:" + text));
            } else {
                writer.bulk('$', Bytes.of(text));
            }
        }
    }

    /**
     * A value with a type that version 2 does not have, such as a truth value.
     *
     * @param type in version 3
     * @param text in version 3
     * @param second the reply in version 2
     */
    record OnlyThird(char type, String text, Reply second) implements Reply {
        @Override
        public long sizeBytes() {
            return (long) ELEMENT_BYTES + text.length();
        }

        @Override
        public void writeTo(ReplyWriter writer) {
            if (!writer.isThird()) {
                second.writeTo(writer);
            } else if (type == '=') {
                writer.bulk(type, Bytes.of(text));
            } else {
                writer.line(type, text);
            }
        }
    }

    /**
     * Several replies.
     *
     * @param type in version 3; in version 2 it is always an array
     */
    record Many(char type, List<Reply> elements) implements Reply {
        @Override
        public long sizeBytes() {
            return ELEMENT_BYTES + sizeOf(elements);
        }

        @Override
        public void writeTo(ReplyWriter writer) {
            boolean isMap = type == '%' && writer.isThird();
            writer.line(writer.isThird() ? type : '*', Integer.toString(isMap ? elements.size() / 2 : elements.size()));
            elements.forEach(element -> element.writeTo(writer));
        }
    }

    /** Several replies to one request, as from {@code SUBSCRIBE} of several channels. */
    record Sequence(List<Reply> replies) implements Reply {
        @Override
        public long sizeBytes() {
            return ELEMENT_BYTES + sizeOf(replies);
        }

        @Override
        public void writeTo(ReplyWriter writer) {
            replies.forEach(reply -> reply.writeTo(writer));
        }
    }

    /**
     * Keys with their values, as from {@code XREAD}.
     *
     * @param flat each key before its value. Version 3 has a map, and version 2 an array of two elements for each key
     */
    record ByKey(List<Reply> flat) implements Reply {
        @Override
        public long sizeBytes() {
            return ELEMENT_BYTES + sizeOf(flat);
        }

        @Override
        public void writeTo(ReplyWriter writer) {
            if (writer.isThird()) {
                map(flat).writeTo(writer);
            } else {
                writePairs(flat, writer);
            }
        }
    }

    /**
     * Members with their scores, or fields with their values.
     *
     * @param flat each member before its score. Version 3 has an array of two elements for each
     */
    record Pairs(List<Reply> flat) implements Reply {
        @Override
        public long sizeBytes() {
            return ELEMENT_BYTES + sizeOf(flat);
        }

        @Override
        public void writeTo(ReplyWriter writer) {
            if (!writer.isThird()) {
                of(flat).writeTo(writer);
                return;
            }
            writePairs(flat, writer);
        }
    }

    private static void writePairs(List<Reply> flat, ReplyWriter writer) {
        writer.line('*', Integer.toString(flat.size() / 2));
        for (int i = 0; i < flat.size(); i += 2) {
            of(flat.subList(i, i + 2)).writeTo(writer);
        }
    }
}
