package io.embeddedcluster.rocketmq.internal.wire;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The requests that our nodes serve or send. */
public enum RequestCode {
    SEND_MESSAGE(10, "SEND"),
    PULL_MESSAGE(11, "PULL"),
    QUERY_MESSAGE(12),
    QUERY_CONSUMER_OFFSET(14, "QUERY_OFFSET"),
    UPDATE_CONSUMER_OFFSET(15, "COMMIT_OFFSET"),
    UPDATE_AND_CREATE_TOPIC(17),
    GET_BROKER_RUNTIME_INFO(28),
    SEARCH_OFFSET_BY_TIMESTAMP(29),
    GET_MAX_OFFSET(30),
    GET_MIN_OFFSET(31),
    GET_EARLIEST_MSG_STORETIME(32),
    VIEW_MESSAGE_BY_ID(33),
    HEART_BEAT(34, "HEARTBEAT"),
    UNREGISTER_CLIENT(35),
    CONSUMER_SEND_MSG_BACK(36, "SEND_BACK"),
    END_TRANSACTION(37),
    GET_CONSUMER_LIST_BY_GROUP(38),
    CHECK_TRANSACTION_STATE(39),
    NOTIFY_CONSUMER_IDS_CHANGED(40),
    LOCK_BATCH_MQ(41, "LOCK"),
    UNLOCK_BATCH_MQ(42, "UNLOCK"),
    CHECK_CLIENT_CONFIG(46),
    DELETE_KV_CONFIG(102),
    GET_ROUTEINFO_BY_TOPIC(105, "ROUTE"),
    GET_BROKER_CLUSTER_INFO(106),
    UPDATE_AND_CREATE_SUBSCRIPTIONGROUP(200),
    GET_TOPIC_STATS_INFO(202),
    GET_CONSUMER_CONNECTION_LIST(203),
    GET_PRODUCER_CONNECTION_LIST(204),
    GET_ALL_TOPIC_LIST_FROM_NAMESERVER(206),
    DELETE_SUBSCRIPTIONGROUP(207),
    GET_CONSUME_STATS(208),
    DELETE_TOPIC_IN_BROKER(215),
    DELETE_TOPIC_IN_NAMESRV(216),
    INVOKE_BROKER_TO_RESET_OFFSET(222),
    QUERY_TOPIC_CONSUME_BY_WHO(300),
    GET_CONSUMER_RUNNING_INFO(307),
    SEND_MESSAGE_V2(310, "SEND"),
    VIEW_BROKER_STATS_DATA(315),
    SEND_BATCH_MESSAGE(320, "SEND"),
    SEND_REPLY_MESSAGE(324, "SEND"),
    SEND_REPLY_MESSAGE_V2(325, "SEND"),
    PUSH_REPLY_MESSAGE_TO_CLIENT(326),
    DELETE_EXPIRED_COMMITLOG(329),
    GET_TOPIC_CONFIG(351),
    LITE_PULL_MESSAGE(361, "PULL");

    private static final Map<Integer, RequestCode> BY_NUMBER =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(RequestCode::number, code -> code));

    private final int number;
    private final String kind;

    RequestCode(int number) {
        this.number = number;
        this.kind = name();
    }

    RequestCode(int number, String kind) {
        this.number = number;
        this.kind = kind;
    }

    /** {@return the request with this number, or null} */
    public static @Nullable RequestCode of(int number) {
        return BY_NUMBER.get(number);
    }

    /** {@return the number in a frame} */
    public int number() {
        return number;
    }

    /** {@return the name by which faults select the request} All forms of a send have the same name. */
    public String kind() {
        return kind;
    }
}
