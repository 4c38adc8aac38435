package io.embeddedcluster.rocketmq.internal.store;

import io.embeddedcluster.rocketmq.internal.config.Layout;
import java.util.Set;

/** The topics that a broker keeps for its own work. */
public final class SystemTopics {

    /** The pattern for topics that a send creates. */
    public static final String AUTO_CREATE = "TBW102";

    /** Has the messages with a delay level, in one queue for each level. */
    public static final String SCHEDULE = "SCHEDULE_TOPIC_XXXX";

    /** Has the messages with a time of delivery. */
    public static final String TIMER = "rmq_sys_wheel_timer";

    /** Says which delayed messages have reached their real topics. RocketMQ keeps this in files. */
    public static final String DELAY_MARKS = "rmq_sys_delay_marks";

    /** Has the half messages of transactions. */
    public static final String HALF = "RMQ_SYS_TRANS_HALF_TOPIC";

    /** Says which half messages need no more checks. */
    public static final String HALF_MARKS = "RMQ_SYS_TRANS_OP_HALF_TOPIC";

    /** Has the half messages that the broker has given up. */
    public static final String GIVEN_UP = "TRANS_CHECK_MAX_TIME_TOPIC";

    /** Has the replies to the requests of producers. */
    public static final String REPLIES = Layout.CLUSTER_NAME + "_REPLY_TOPIC";

    /** Has the name of each deleted topic. The queues of this topic begin again after such a record. */
    public static final String DELETIONS = "rmq_sys_deleted_topics";

    /** The name of a consumer group after this prefix is the topic of its retries. */
    public static final String RETRY_PREFIX = "%RETRY%";

    /** The name of a consumer group after this prefix is the topic of its dead letters. */
    public static final String DEAD_LETTER_PREFIX = "%DLQ%";

    private static final Set<String> RESERVED = Set.of(
            SCHEDULE,
            TIMER,
            DELAY_MARKS,
            HALF,
            HALF_MARKS,
            GIVEN_UP,
            DELETIONS,
            "SELF_TEST_TOPIC",
            "OFFSET_MOVED_EVENT");

    private SystemTopics() {}

    /** {@return whether the messages of this topic wait to go to another topic} */
    public static boolean holdsBack(String topic) {
        return topic.equals(SCHEDULE) || topic.equals(TIMER) || topic.equals(HALF);
    }

    /** {@return whether only the broker may write to this topic} */
    public static boolean isReserved(String topic) {
        return RESERVED.contains(topic);
    }

    /** {@return whether this topic belongs to the broker, and not to an application or a consumer group} */
    public static boolean isOfBroker(String topic) {
        return isReserved(topic) || topic.equals(AUTO_CREATE) || topic.equals(REPLIES);
    }

    /** {@return whether this topic has the retries or the dead letters of a consumer group} */
    public static boolean isOfGroup(String topic) {
        return topic.startsWith(RETRY_PREFIX) || topic.startsWith(DEAD_LETTER_PREFIX);
    }
}
