package io.embeddedcluster.corpus.http;

/**
 * The consumer takes each status from 400 to 499 for a final refusal, also 429.
 *
 * @see <a href="https://github.com/ttlequals0/MinusPod/issues/238">ttlequals0/MinusPod#238</a>
 *     The report differs: it marks its job as failed.
 */
class RateLimitCountsAsRefusal extends Payer {

    @Override
    boolean isFinal(int status) {
        return status < 500 && (isWrong || status != 429);
    }
}
