package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for transactions that do not exist. */
final class FuzzedDescribeTransactions extends FuzzedApi {

    FuzzedDescribeTransactions() {
        super(ApiKeys.DESCRIBE_TRANSACTIONS);
        field("transactional_ids.each", Draw.oneOf("nobody", ""));
    }
}
