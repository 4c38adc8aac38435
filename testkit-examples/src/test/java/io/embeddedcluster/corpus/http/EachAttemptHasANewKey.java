package io.embeddedcluster.corpus.http;

import java.util.UUID;

/**
 * Each attempt gets a new idempotency key, so the provider cannot recognize a repeated payment.
 *
 * @see <a href="https://github.com/Adyen/adyen-commercetools/issues/1305">Adyen/adyen-commercetools#1305</a>
 *     The report differs: its key is a hash of fields that change between the attempts.
 */
class EachAttemptHasANewKey extends Payer {

    @Override
    String idempotencyKey(String order) {
        return isWrong ? UUID.randomUUID().toString() : order;
    }
}
