package io.embeddedcluster.internal.kafka.handler.records;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.Records;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import java.util.Map;

/** Makes responses to Fetch. */
final class FetchResponses {

    private FetchResponses() {}

    /** Returns a response with the topics in the order of the answers. */
    static FetchResponse of(ErrorCode error, int sessionId, Map<FetchKey, FetchResponse.PartitionData> answers) {
        FetchResponse response = new FetchResponse().errorCode(error.code()).sessionId(sessionId);
        FetchKey previous = null;
        FetchResponse.FetchableTopicResponse topic = null;
        for (Map.Entry<FetchKey, FetchResponse.PartitionData> answer : answers.entrySet()) {
            FetchKey key = answer.getKey();
            if (topic == null || previous == null || !previous.isSameTopic(key)) {
                topic = new FetchResponse.FetchableTopicResponse()
                        .topic(key.topic())
                        .topicId(key.topicId());
                response.responses().add(topic);
            }
            topic.partitions().add(answer.getValue());
            previous = key;
        }
        return response;
    }

    /** Returns the answer for a partition with an error. */
    static FetchResponse.PartitionData refusal(int partition, ErrorCode error) {
        return new FetchResponse.PartitionData()
                .partitionIndex(partition)
                .errorCode(error.code())
                .highWatermark(-1)
                .records(Records.NONE);
    }

    static int sizeOfRecords(FetchResponse.PartitionData answer) {
        Records records = answer.records();
        return records == null ? 0 : records.sizeBytes();
    }
}
