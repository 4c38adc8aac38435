package io.embeddedcluster.rabbitmq.internal.wire;

/** A property of a message, in the order of the flags of a content header. */
public enum Property {
    CONTENT_TYPE(0x8000, Kind.TEXT),
    CONTENT_ENCODING(0x4000, Kind.TEXT),
    HEADERS(0x2000, Kind.TABLE),
    DELIVERY_MODE(0x1000, Kind.OCTET),
    PRIORITY(0x0800, Kind.OCTET),
    CORRELATION_ID(0x0400, Kind.TEXT),
    REPLY_TO(0x0200, Kind.TEXT),
    EXPIRATION(0x0100, Kind.TEXT),
    MESSAGE_ID(0x0080, Kind.TEXT),
    TIMESTAMP(0x0040, Kind.TIME),
    TYPE(0x0020, Kind.TEXT),
    USER_ID(0x0010, Kind.TEXT),
    APP_ID(0x0008, Kind.TEXT),
    CLUSTER_ID(0x0004, Kind.TEXT);

    /** The types that properties have. */
    public enum Kind {
        TEXT,
        TABLE,
        OCTET,
        TIME
    }

    private final int flag;
    private final Kind kind;

    Property(int flag, Kind kind) {
        this.flag = flag;
        this.kind = kind;
    }

    int flag() {
        return flag;
    }

    /** {@return the type of this property} */
    public Kind kind() {
        return kind;
    }

    FieldValue read(FieldReader in) {
        return switch (kind) {
            case TEXT -> FieldValue.of(in.shortText());
            case TABLE -> in.table();
            case OCTET -> new FieldValue.Whole('B', in.octet());
            case TIME -> new FieldValue.Timestamp(in.int64());
        };
    }

    void write(FieldValue value, FieldWriter out) {
        if (kind == Kind.TEXT) {
            out.shortText(value.shown());
        } else {
            value.write(out);
        }
    }
}
