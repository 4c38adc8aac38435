package io.embeddedcluster.parity.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/** All APIs whose answers are compared. */
final class FuzzedApis {

    private FuzzedApis() {}

    /** {@return a generator for each API key that our brokers serve} */
    static List<FuzzedApi> all() {
        List<FuzzedApi> all = new ArrayList<>(List.of(
                new FuzzedProduce(),
                new FuzzedFetch(),
                new FuzzedListOffsets(),
                new FuzzedMetadata(),
                new FuzzedInitProducerId(),
                new FuzzedOffsetForLeaderEpoch(),
                new FuzzedCreateTopics(),
                new FuzzedDeleteTopics(),
                new FuzzedDescribeCluster(),
                new FuzzedDescribeTopicPartitions(),
                new FuzzedDescribeProducers(),
                new FuzzedDescribeTransactions(),
                new FuzzedListTransactions(),
                new FuzzedElectLeaders(),
                new FuzzedAlterPartitionReassignments(),
                new FuzzedListPartitionReassignments(),
                new FuzzedListConfigResources(),
                new FuzzedAlterReplicaLogDirs(),
                new FuzzedDescribeLogDirs(),
                new FuzzedDescribeQuorum(),
                new FuzzedUpdateFeatures(),
                new FuzzedUnregisterBroker(),
                new FuzzedDescribeAcls(),
                new FuzzedCreateAcls(),
                new FuzzedDeleteAcls(),
                new FuzzedDescribeClientQuotas(),
                new FuzzedAlterClientQuotas(),
                new FuzzedDescribeUserScramCredentials(),
                new FuzzedAlterUserScramCredentials(),
                new FuzzedCreatePartitions(),
                new FuzzedDeleteRecords(),
                FuzzedDescribeConfigs.ofTopics(),
                FuzzedDescribeConfigs.ofBrokers(),
                FuzzedDescribeConfigs.ofGroups(),
                FuzzedDescribeConfigs.ofClientMetrics()));
        for (ApiKeys key : List.of(ApiKeys.ALTER_CONFIGS, ApiKeys.INCREMENTAL_ALTER_CONFIGS)) {
            all.add(FuzzedAlterConfigs.ofTopics(key));
            all.add(FuzzedAlterConfigs.ofBrokers(key));
            all.add(FuzzedAlterConfigs.ofGroups(key));
            all.add(FuzzedAlterConfigs.ofClientMetrics(key));
        }
        Set<Integer> keys = new TreeSet<>();
        Stream.of(all, ofShareGroups(), ofShareDelivery())
                .flatMap(List::stream)
                .forEach(api -> keys.add((int) api.key().id));
        all.add(new FuzzedApiVersions(keys));
        return all;
    }

    /** {@return a generator for each API key of groups and transactions, and two more on which these depend} */
    static List<FuzzedApi> ofCoordinators() {
        List<FuzzedApi> all = new ArrayList<>(GroupApis.all());
        all.addAll(TransactionApis.all());
        all.forEach(FuzzedApi::askCoordinator);
        return all;
    }

    /** {@return a generator for each API key of share groups, and for the requests of other groups that can meet a share group} */
    static List<FuzzedApi> ofShareGroups() {
        List<FuzzedApi> all = new ArrayList<>(GroupApis.all());
        all.addAll(ShareApis.ofGroups());
        all.addAll(ShareApis.ofGroups());
        all.addAll(ShareApis.ofStates());
        all.forEach(FuzzedApi::askCoordinator);
        return all;
    }

    /** {@return the generators for the delivery of records to the members of one share group} */
    static List<FuzzedApi> ofShareDelivery() {
        List<FuzzedApi> all = ShareDeliveryApis.all();
        all.forEach(FuzzedApi::askCoordinator);
        return all;
    }
}
