package io.embeddedcluster.rocketmq.internal.group;

import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.connection.Client;
import io.embeddedcluster.rocketmq.internal.connection.Exchange;
import io.embeddedcluster.rocketmq.internal.connection.Handlers;
import io.embeddedcluster.rocketmq.internal.route.Registrar;
import io.embeddedcluster.rocketmq.internal.store.QueueName;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import io.embeddedcluster.rocketmq.internal.wire.Frame;
import io.embeddedcluster.rocketmq.internal.wire.Json;
import io.embeddedcluster.rocketmq.internal.wire.RequestCode;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.util.List;
import java.util.Map;

/** The consumer groups of a broker, and the handlers of their requests. */
public final class Groups {

    private static final String GROUP = "consumerGroup";

    private final Broker broker;
    private final Registrar registrar;
    private final GroupConfigs configs;
    private final Members members;
    private final ConsumerOffsets offsets;
    private final QueueLocks locks;

    /** Makes groups that have not read the disk yet, and adds the state that a slave copies to the broker. */
    public Groups(Broker broker, Registrar registrar) {
        this.broker = broker;
        this.registrar = registrar;
        this.configs = new GroupConfigs(broker);
        this.members = new Members(broker);
        this.offsets = new ConsumerOffsets(broker);
        this.locks = new QueueLocks(broker);
        broker.copied().put("groups", configs);
        broker.copied().put("offsets", offsets);
    }

    /** Adds the handlers. */
    public void addTo(Handlers handlers) {
        handlers.on(RequestCode.HEART_BEAT, this::heartbeat);
        handlers.on(RequestCode.UNREGISTER_CLIENT, this::leave);
        handlers.answer(RequestCode.GET_CONSUMER_LIST_BY_GROUP, this::listMembers);
        handlers.answer(RequestCode.QUERY_CONSUMER_OFFSET, this::queryOffset);
        handlers.answer(RequestCode.UPDATE_CONSUMER_OFFSET, this::commit);
        handlers.answer(RequestCode.LOCK_BATCH_MQ, locks::lock);
        handlers.answer(RequestCode.UNLOCK_BATCH_MQ, locks::unlock);
        handlers.answer(RequestCode.CHECK_CLIENT_CONFIG, this::checkFilter);
        handlers.answer(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, this::configure);
        handlers.answer(RequestCode.DELETE_SUBSCRIPTIONGROUP, this::delete);
    }

    /** Reads the groups and offsets of earlier runs. */
    public void start() {
        configs.recover();
        offsets.recover();
    }

    /** Writes the offsets to the disk. */
    public void shutdown() {
        offsets.flush();
    }

    /** {@return the groups that exist} */
    public GroupConfigs configs() {
        return configs;
    }

    /** {@return the clients that are connected} */
    public Members members() {
        return members;
    }

    /** {@return the committed offsets} */
    public ConsumerOffsets offsets() {
        return offsets;
    }

    /** {@return the locks of orderly consumers} */
    public QueueLocks locks() {
        return locks;
    }

    /** Acts as if a client had been silent for long: its connection ends, and its locks expire. */
    public void expire(String clientId) {
        locks.expire(clientId);
        members.clients().stream()
                .filter(client -> client.id().equals(clientId))
                .forEach(client -> client.close("no heartbeat"));
    }

    private void heartbeat(Exchange exchange) {
        Json body = Json.read(exchange.request().body());
        Client client = exchange.client();
        client.identify(body.string("clientID"), exchange.request().software());
        members.heardFrom(client);
        boolean hasNewTopic = false;
        for (Json consumer : body.objects("consumerDataSet")) {
            String group = consumer.string("groupName");
            if (configs.findOrCreate(group) != null) {
                hasNewTopic |= broker.topics().find(SystemTopics.RETRY_PREFIX + group) == null;
                broker.topics().findOrCreate(SystemTopics.RETRY_PREFIX + group);
                members.addConsumer(group, client, consumer);
            }
        }
        body.objects("producerDataSet").forEach(producer -> members.addProducer(producer.string("groupName"), client));
        // With IS_SUB_CHANGE, the client never leaves its subscriptions out.
        Runnable answer = () -> exchange.answer(
                Frame.success().with("IS_SUPPORT_HEART_BEAT_V2", true).with("IS_SUB_CHANGE", true));
        if (hasNewTopic) {
            registrar.whenRegistered(answer);
        } else {
            answer.run();
        }
    }

    private void leave(Exchange exchange) {
        members.removeProducer(exchange.request().field("producerGroup", ""), exchange.client());
        members.removeConsumer(exchange.request().field(GROUP, ""), exchange.client());
        exchange.answer(Frame.success());
    }

    private Frame listMembers(Frame request) {
        List<String> ids = members.withGuests(request.field(GROUP));
        if (ids.isEmpty()) {
            throw new RequestException(
                    ResponseCode.SYSTEM_ERROR, "no consumer for this group, " + request.field(GROUP));
        }
        return Frame.success().withJson(Map.of("consumerIdList", ids));
    }

    // Reference rocketmq#effects-of-the-settings: a new consumer group | also reads old messages that the broker still
    // has in memory, even with `CONSUME_FROM_LAST_OFFSET`. To imitate a topic whose old messages have left the memory,
    // set `accessMessageInMemoryMaxRatio=0`
    /** A new group begins at 0 while the first message of the queue is in memory, whatever its consumers have asked for. */
    private Frame queryOffset(Frame request) {
        QueueName queue = queueOf(request);
        long offset = offsets.find(request.field(GROUP), queue);
        if (offset < 0 && request.field("setZeroIfNotFound", "").equals("false")) {
            throw new RequestException(
                    ResponseCode.QUERY_NOT_FOUND, "Not found, do not set to zero, maybe this group boot first");
        }
        if (offset < 0
                && (broker.store().maxOffset(queue) == 0
                        || broker.store().minOffset(queue) > 0
                        || broker.config().intValue("accessMessageInMemoryMaxRatio") == 0)) {
            throw new RequestException(
                    ResponseCode.QUERY_NOT_FOUND, "Not found, V3_0_6_SNAPSHOT maybe this group consumer boot first");
        }
        return Frame.success().with("offset", Math.max(offset, 0));
    }

    private Frame commit(Frame request) {
        String group = request.field(GROUP);
        String topic = request.field("topic");
        if (!configs.exists(group)) {
            throw new RequestException(ResponseCode.SUBSCRIPTION_GROUP_NOT_EXIST, "Group " + group + " not exist!");
        }
        if (broker.topics().find(topic) == null) {
            throw new RequestException(ResponseCode.TOPIC_NOT_EXIST, "Topic " + topic + " not exist!");
        }
        if (!request.fields().containsKey("queueId") || !request.fields().containsKey("commitOffset")) {
            throw new RequestException(
                    ResponseCode.INVALID_PARAMETER,
                    (request.fields().containsKey("queueId") ? "Offset" : "QueueId") + " is null, topic is " + topic);
        }
        if (offsets.isReset(group, queueOf(request))) {
            return Frame.success().withRemark("Offset has been previously reset");
        }
        offsets.commit(group, queueOf(request), request.longField("commitOffset"));
        return Frame.success();
    }

    private static QueueName queueOf(Frame request) {
        return new QueueName(request.field("topic"), request.intField("queueId"));
    }

    private Frame checkFilter(Frame request) {
        Json asked = Json.read(request.body()).object("subscriptionData");
        Subscription subscription =
                new Subscription("", asked.string("expressionType", "TAG"), asked.string("subString", ""), 0);
        if (!subscription.isByTags() && subscription.sql(broker.config()).isEmpty()) {
            throw new RequestException(
                    ResponseCode.SUBSCRIPTION_PARSE_FAILED,
                    "the SQL filter is not valid: " + subscription.expression());
        }
        return Frame.success();
    }

    // Reference rocketmq#mqadmin: consumer groups | `updateSubGroup`, `deleteSubGroup`
    private Frame configure(Frame request) {
        Json body = Json.read(request.body());
        GroupConfig group = GroupConfig.of(body);
        GroupConfigs.complaintAbout(group.groupName()).ifPresent(complaint -> {
            throw new RequestException(ResponseCode.INVALID_PARAMETER, complaint);
        });
        // Reference rocketmq#what-is-not-supported: A consumer group must keep the defaults of `retryQueueNums`,
        // `brokerId` and `notifyConsumerIdsChangedEnable`. The broker refuses other values with the response code 29
        // (`INVALID_PARAMETER`).
        if (body.number("retryQueueNums", 1) != 1
                || body.number("brokerId", 0) != 0
                || !body.flag("notifyConsumerIdsChangedEnable", true)) {
            throw new RequestException(
                    ResponseCode.INVALID_PARAMETER,
                    "the testkit has only the defaults of retryQueueNums, brokerId and notifyConsumerIdsChangedEnable");
        }
        configs.put(group);
        return Frame.success();
    }

    private Frame delete(Frame request) {
        String group = request.field("groupName");
        configs.remove(group);
        if (request.field("cleanOffset", "").equals("true")) {
            offsets.remove(place -> place.group().equals(group));
        } else {
            // observed: 5.5 asks for the type of the deleted group, and so creates the group again with its defaults
            configs.findOrCreate(group);
        }
        return Frame.success();
    }
}
