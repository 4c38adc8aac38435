package io.embeddedcluster.corpus.http;

/**
 * The consumer repeats a call only after an exception, so an overloaded provider loses an order.
 *
 * @see <a href="https://github.com/apache/openwhisk-package-kafka/pull/13">apache/openwhisk-package-kafka#13</a>
 *     The report differs: its call fires a trigger.
 */
class StatusOfAnswerIsIgnored extends Payer {

    @Override
    boolean isFinal(int status) {
        return isWrong || super.isFinal(status);
    }
}
