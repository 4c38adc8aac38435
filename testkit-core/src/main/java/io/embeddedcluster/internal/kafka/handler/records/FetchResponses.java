package io.embeddedcluster.internal.kafka.handler.records;

import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.Records;
import io.embeddedcluster.internal.kafka.wire.ResponseFrame;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import java.nio.ByteBuffer;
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

    /** Returns the length of the response with these answers. */
    static int sizeBytes(Map<FetchKey, FetchResponse.PartitionData> answers, short version) {
        return ResponseFrame.encode(ApiKey.FETCH, version, 0, of(ErrorCode.NONE, 0, answers)).stream()
                .mapToInt(ByteBuffer::remaining)
                .sum();
    }

    static int sizeOfRecords(FetchResponse.PartitionData answer) {
        Records records = answer.records();
        return records == null ? 0 : records.sizeBytes();
    }
}
