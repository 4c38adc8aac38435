package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.History;
import java.util.List;

/** The history of the clients of brokers, with the effects that applications report. Threading: any thread but an event loop. */
public interface KafkaHistory extends History {

    /** Records that the present thread has had an effect. */
    void addEffect(String list, String value);

    /** {@return the checks of effects that a test has asked for and has not run} */
    UnusedChecks unusedChecks();

    /** {@return how many effects a list has} */
    long effectCount(String list);

    /** {@return the reasons why the answer to a question is no, or unknown; the most serious first} */
    List<Finding> check(EffectQuestion question);
}
