package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.effect.EffectStory;
import io.embeddedcluster.internal.engine.kafka.RecordTexts;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.Fetched;
import io.embeddedcluster.internal.judge.operation.SentBatch;
import io.embeddedcluster.internal.kafka.record.LogRecord;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a finding says, and what it is about.
 *
 * @param subject the partition, or else the group
 * @param group the group; empty if there is none
 * @param parties the nodes and the client ids of the story's requests
 * @param ofEffect the parts of the text, if it is about an effect
 */
record Story(
        String text,
        String subject,
        String group,
        String client,
        long beginMicros,
        long endMicros,
        Set<String> parties,
        Optional<Decision> decision,
        Optional<EffectStory> ofEffect) {

    private static final long MICROS_PER_MILLI = 1_000;

    /** {@return a story about one moment} */
    static Story of(String subject, String client, long micros, String text) {
        return new Story(text, subject, "", client, micros, micros, Set.of(), Optional.empty(), Optional.empty());
    }

    /** {@return a story about a partition or a group, from the first to the last of two requests} */
    static Story of(Object subject, Call one, Call other, String text) {
        return of(subject.toString(), other.client(), other.beginMicros(), text).with(List.of(one, other));
    }

    /** {@return a story about an effect, at one moment} */
    static Story of(String subject, long micros, EffectStory told) {
        return of(subject, "", micros, told.text()).about(told);
    }

    /** {@return a story about an effect, from the first to the last of two requests} */
    static Story of(Object subject, Call one, Call other, EffectStory told) {
        return of(subject, one, other, told.text()).about(told);
    }

    private Story about(EffectStory told) {
        return new Story(text, subject, group, client, beginMicros, endMicros, parties, decision, Optional.of(told));
    }

    /** {@return this story with further requests} */
    Story with(List<Call> calls) {
        Set<String> all = new HashSet<>(parties);
        long begin = beginMicros;
        long end = endMicros;
        for (Call call : calls) {
            Collections.addAll(all, call.client(), call.sender().node());
            begin = Math.min(begin, call.beginMicros());
            end = Math.max(end, call.lastMicros());
        }
        return new Story(text, subject, group, client, begin, end, all, decision, ofEffect);
    }

    Story inGroup(String id) {
        return new Story(text, subject, id, client, beginMicros, endMicros, parties, decision, ofEffect);
    }

    Story decidedBy(Optional<Decision> event) {
        return new Story(text, subject, group, client, beginMicros, endMicros, parties, event, ofEffect);
    }

    /** {@return the time of the answer, or else of the request, as the journal shows times} */
    static String at(Call call) {
        return at(call.lastMicros());
    }

    static String at(long micros) {
        return "at " + micros / MICROS_PER_MILLI + " ms";
    }

    /** {@return the beginning of a clause about a fetch} */
    static String fetched(Fetched fetch) {
        return at(fetch.call()) + " consumer " + fetch.call().client() + " fetched";
    }

    /** @param end exclusive */
    static String offsets(long first, long end) {
        return end - first == 1 ? "offset " + first : "offsets " + first + " to " + (end - 1);
    }

    /** {@return a record as its value, or as its key and value} */
    static String of(LogRecord record, RecordTexts texts) {
        String value = RecordText.quoted(texts.of(record.value()));
        return record.key() == null ? value : RecordText.quoted(texts.of(record.key())) + "=" + value;
    }

    /** {@return a batch as its first record, if the history has kept it} */
    static String of(SentBatch batch, RecordTexts texts) {
        List<LogRecord> records = batch.records();
        if (records.isEmpty()) {
            return batch.recordCount() == 1 ? "a record" : "a batch of " + batch.recordCount() + " records";
        }
        return records.size() == 1
                ? of(records.get(0), texts)
                : "a batch of " + records.size() + " records that begins with " + of(records.get(0), texts);
    }
}
