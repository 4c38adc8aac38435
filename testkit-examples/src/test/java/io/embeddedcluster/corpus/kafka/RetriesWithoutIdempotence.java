package io.embeddedcluster.corpus.kafka;

/**
 * The producer retries without idempotence.
 *
 * @see <a href="https://github.com/MaterializeInc/materialize/pull/3306">MaterializeInc/materialize#3306</a>
 */
class RetriesWithoutIdempotence extends Shop {

    @Override
    String[] settings() {
        return new String[] {"enable.idempotence=" + !isWrong};
    }
}
