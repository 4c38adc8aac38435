package io.embeddedcluster.rocketmq.internal.messaging;

import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.broker.TopicConfig;
import io.embeddedcluster.rocketmq.internal.connection.Exchange;
import io.embeddedcluster.rocketmq.internal.group.GroupConfig;
import io.embeddedcluster.rocketmq.internal.group.Groups;
import io.embeddedcluster.rocketmq.internal.group.Subscription;
import io.embeddedcluster.rocketmq.internal.store.QueueName;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;

/**
 * Decides whether a group may pull, and with which filter. Each method throws {@link RequestException} to refuse the pull.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/Design_Filter.md Message Filter
 */
record PullRules(Broker broker, Groups groups, Exchange exchange, String group) {

    private static final int HAS_SUBSCRIPTION = 4;

    void checkGroup() {
        GroupConfig config = groups.configs().findOrCreate(group);
        if (config == null) {
            throw new RequestException(
                    ResponseCode.SUBSCRIPTION_GROUP_NOT_EXIST,
                    "subscription group [" + group + "] does not exist, " + Messaging.SEE_FAQ);
        }
        if (!config.consumeEnable()) {
            throw forbidden(2, "subscription group no permission, " + group);
        }
        if (!config.consumeBroadcastEnable()
                && !hasOwnSubscription()
                && groups.members().isBroadcasting(group)) {
            throw forbidden(4, "the consumer group[" + group + "] can not consume by broadcast way");
        }
    }

    QueueName readableQueue() {
        QueueName queue = Positions.queueOf(exchange.request());
        TopicConfig topic = broker.topics().find(queue.topic());
        if (topic == null) {
            throw new RequestException(
                    ResponseCode.TOPIC_NOT_EXIST,
                    "topic[" + queue.topic() + "] not exist, apply first please! " + Messaging.SEE_FAQ);
        }
        if (!topic.permits(TopicConfig.READ)) {
            throw forbidden(3, "the topic[" + queue.topic() + "] pulling message is forbidden");
        }
        if (queue.id() < 0 || queue.id() >= topic.readQueueCount()) {
            throw new RequestException(
                    ResponseCode.INVALID_PARAMETER,
                    "queueId[" + queue.id() + "] is illegal, topic:[" + queue.topic() + "] topicConfig.readQueueNums:["
                            + topic.readQueueCount() + "] consumer:[/"
                            + exchange.client().address() + "]");
        }
        return queue;
    }

    private static RequestException forbidden(int type, String remark) {
        return new RequestException(
                Frame.response(ResponseCode.NO_PERMISSION).withRemark(remark).with("forbiddenType", type));
    }

    // Reference rocketmq#messages-and-transactions: a pull that brings its own malformed SQL filter | gets all messages
    // | gets the response code 23 (`SUBSCRIPTION_PARSE_FAILED`)
    MessageFilter filter(String topic) {
        Frame request = exchange.request();
        Subscription subscription = hasOwnSubscription()
                ? new Subscription(topic, request.field("expressionType", ""), request.field("subscription", ""), 0)
                : ofGroup(topic);
        if (!subscription.isByTags()) {
            return MessageFilter.of(subscription)
                    .with(
                            subscription
                                    .sql(broker.config())
                                    .orElseThrow(
                                            () -> hasOwnSubscription()
                                                    ? malformed()
                                                    : new RequestException(
                                                            ResponseCode.FILTER_DATA_NOT_EXIST,
                                                            "The broker's consumer filter data is not exist!Your expression may be wrong!")));
        }
        if (!subscription.expression().isEmpty()
                && subscription.expression().replace("||", "").isEmpty()) {
            throw malformed();
        }
        return MessageFilter.of(subscription);
    }

    private static RequestException malformed() {
        return new RequestException(ResponseCode.SUBSCRIPTION_PARSE_FAILED, "parse the consumer's subscription failed");
    }

    private boolean hasOwnSubscription() {
        return (exchange.request().intField("sysFlag") & HAS_SUBSCRIPTION) != 0;
    }

    /** A group has one subscription for each topic. So members with different tags lose messages, as in RocketMQ. */
    private Subscription ofGroup(String topic) {
        Subscription subscription = groups.members().subscriptions(group).get(topic);
        if (subscription == null) {
            String missing = groups.members().of(group).isEmpty() ? "group info" : "subscription";
            throw new RequestException(
                    ResponseCode.SUBSCRIPTION_NOT_EXIST,
                    "the consumer's " + missing + " not exist" + Messaging.SEE_FAQ);
        }
        if (subscription.version() < exchange.request().longField("subVersion")) {
            throw new RequestException(ResponseCode.SUBSCRIPTION_NOT_LATEST, "the consumer's subscription not latest");
        }
        return subscription;
    }
}
