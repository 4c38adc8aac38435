package io.embeddedcluster.rocketmq.internal.wire;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The results of requests. */
public enum ResponseCode {
    SUCCESS(0),
    SYSTEM_ERROR(1),
    SYSTEM_BUSY(2),
    REQUEST_CODE_NOT_SUPPORTED(3),
    FLUSH_DISK_TIMEOUT(10),
    SLAVE_NOT_AVAILABLE(11),
    FLUSH_SLAVE_TIMEOUT(12),
    MESSAGE_ILLEGAL(13),
    SERVICE_NOT_AVAILABLE(14),
    NO_PERMISSION(16),
    TOPIC_NOT_EXIST(17),
    PULL_NOT_FOUND(19),
    PULL_RETRY_IMMEDIATELY(20),
    PULL_OFFSET_MOVED(21),
    QUERY_NOT_FOUND(22),
    SUBSCRIPTION_PARSE_FAILED(23),
    SUBSCRIPTION_NOT_EXIST(24),
    SUBSCRIPTION_NOT_LATEST(25),
    SUBSCRIPTION_GROUP_NOT_EXIST(26),
    FILTER_DATA_NOT_EXIST(27),
    INVALID_PARAMETER(29),
    CONSUMER_NOT_ONLINE(206),
    CONSUME_MSG_TIMEOUT(207),
    ILLEGAL_OPERATION(604);

    private static final Map<Integer, ResponseCode> BY_NUMBER =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(ResponseCode::number, code -> code));

    private final int number;

    ResponseCode(int number) {
        this.number = number;
    }

    /** {@return the result with this number, which must exist} */
    public static ResponseCode of(int number) {
        return Objects.requireNonNull(BY_NUMBER.get(number));
    }

    /** {@return whether the master has stored the message of a send, but could not make it safe} The client throws no exception. */
    public boolean isWarning() {
        return this == FLUSH_DISK_TIMEOUT || this == SLAVE_NOT_AVAILABLE || this == FLUSH_SLAVE_TIMEOUT;
    }

    /** {@return the number in a frame} */
    public int number() {
        return number;
    }
}
