package io.embeddedcluster.parity.fuzz;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.protocol.ApiKeys;

/** The requests of producers to the transaction coordinator. */
final class TransactionApis {

    /** The requests after which a transaction may be ending. */
    static final Set<ApiKeys> ENDING = Set.of(ApiKeys.END_TXN, ApiKeys.INIT_PRODUCER_ID);

    private static final String ID = "transactional_id";
    private static final Draw PRODUCER = Draw.mostly(Callers.idBy(ID), Draw.oneOf(-1L, 4711L));
    private static final Draw EPOCH = Callers.epochBy(ID);

    private TransactionApis() {}

    static List<FuzzedApi> all() {
        return List.of(
                new InitProducerId(),
                new InitProducerId(),
                new AddPartitions(),
                new AddPartitions(),
                new FuzzedApi(ApiKeys.ADD_OFFSETS_TO_TXN)
                        .field(ID, TransactionApis::transactionalId)
                        .field("producer_id", PRODUCER)
                        .field("producer_epoch", EPOCH)
                        .field("group_id", GroupApis::group),
                new FuzzedApi(ApiKeys.TXN_OFFSET_COMMIT)
                        .field(ID, TransactionApis::transactionalId)
                        .field("group_id", GroupApis::group)
                        .field("producer_id", PRODUCER)
                        .field("producer_epoch", EPOCH)
                        .field("generation_id_or_member_epoch", Draw.mostly(-1, 0, 1))
                        .field("member_id", Draw.mostly("", "nobody"))
                        .field("group_instance_id", Draw.mostly((Object) null, "static"))
                        .field("topics.name", World::drawTopic)
                        .field("topics.topic_id", World::drawTopicId)
                        .field("topics.partitions", GroupApis.SOME)
                        .field("topics.partitions.partition_index", GroupApis.PARTITION)
                        .field("topics.partitions.committed_offset", Draw.oneOf(0L, 7L))
                        .field("topics.partitions.committed_leader_epoch", Draw.oneOf(-1, 0))
                        .field("topics.partitions.committed_metadata", Draw.oneOf("m", null, ""))
                        .unordered("topics", "partitions"),
                new EndTransaction(),
                new EndTransaction(),
                describe(),
                new FuzzedListTransactions());
    }

    /** {@return a request for the state of transactions} */
    static FuzzedApi describe() {
        return new Describe();
    }

    private static Object transactionalId(Scene scene) {
        Dice dice = scene.dice();
        return dice.isOneIn(15)
                ? dice.oneOf(List.of("", scene.world().name("none")))
                : scene.world().name(dice.oneOf(List.of("one", "two")));
    }

    private static void learnProducer(Scene scene, Map<String, Object> answer) {
        if (FuzzedApi.intOf(answer, "error_code") == 0 && answer.get("producer_id") instanceof Alias producerId) {
            scene.world()
                    .producers()
                    .told(scene.request().get(ID), producerId, answer.get("producer_epoch"), ApiKeys.INIT_PRODUCER_ID);
        }
    }

    /** Starts a producer for a transactional id, which fences the previous producer. */
    private static final class InitProducerId extends FuzzedApi {

        InitProducerId() {
            super(ApiKeys.INIT_PRODUCER_ID);
            field(ID, TransactionApis::transactionalId);
            field("transaction_timeout_ms", Draw.mostly(600_000, 0, -1, Integer.MAX_VALUE));
            field("producer_id", Draw.mostly(Draw.oneOf(-1L), PRODUCER));
            field(
                    "producer_epoch",
                    scene -> Long.valueOf(-1).equals(scene.request().get("producer_id"))
                            ? (Object) (scene.dice().isOneIn(15) ? 0 : -1)
                            : EPOCH.draw(scene));
            chosenByServer("producer_id");
        }

        @Override
        void learn(Scene scene, Map<String, Object> answer) {
            learnProducer(scene, answer);
        }
    }

    /** Adds partitions to transactions. From version 4 on, this is a request between brokers, which can contain several producers. */
    private static final class AddPartitions extends FuzzedApi {

        AddPartitions() {
            super(ApiKeys.ADD_PARTITIONS_TO_TXN);
            field("v3_and_below_transactional_id", TransactionApis::transactionalId);
            field(
                    "v3_and_below_producer_id",
                    Draw.mostly(Callers.idBy("v3_and_below_transactional_id"), Draw.oneOf(4711L)));
            field(
                    "v3_and_below_producer_epoch",
                    Draw.mostly(Callers.epochBy("v3_and_below_transactional_id"), Draw.oneOf(0)));
            field("v3_and_below_topics.name", World::drawTopic);
            field("v3_and_below_topics.partitions", GroupApis.SOME);
            field("v3_and_below_topics.partitions.each", GroupApis.PARTITION);
            field("transactions.transactional_id", TransactionApis::transactionalId);
            field("transactions.producer_id", Draw.oneOf(-1L, 4711L));
            field("transactions.producer_epoch", Draw.oneOf(0, 1, -1));
            field("transactions.topics.name", World::drawTopic);
            field("transactions", GroupApis.SOME);
            field("transactions.topics.partitions", GroupApis.SOME);
            field("transactions.topics.partitions.each", GroupApis.PARTITION);
            unordered(
                    "results_by_topic_v3_and_below", "results_by_transaction", "topic_results", "results_by_partition");
        }
    }

    /** Commits or aborts a transaction. */
    private static final class EndTransaction extends FuzzedApi {

        EndTransaction() {
            super(ApiKeys.END_TXN);
            field(ID, TransactionApis::transactionalId);
            field("producer_id", PRODUCER);
            field("producer_epoch", EPOCH);
            chosenByServer("producer_id");
        }

        @Override
        void learn(Scene scene, Map<String, Object> answer) {
            if (answer.containsKey("producer_id")) {
                learnProducer(scene, answer);
            }
        }
    }

    /** Asks for the state of transactions. */
    private static final class Describe extends FuzzedApi {

        Describe() {
            super(ApiKeys.DESCRIBE_TRANSACTIONS);
            field("transactional_ids.each", TransactionApis::transactionalId);
            chosenByServer("producer_id");
            unordered("topics");
        }

        @Override
        void normalise(Map<String, Object> answer, World world) {
            each(answer, "transaction_states").forEach(transaction -> {
                transaction.remove("transaction_start_time_ms"); // each server has its own clock
                each(transaction, "topics")
                        .forEach(topic -> topic.computeIfPresent(
                                "partitions", (field, partitions) -> new TreeSet<>((List<?>) partitions)));
            });
        }
    }
}
