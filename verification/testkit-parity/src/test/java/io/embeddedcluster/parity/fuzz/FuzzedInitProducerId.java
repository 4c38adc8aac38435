package io.embeddedcluster.parity.fuzz;

import java.io.IOException;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for producer ids of producers without transactions. */
final class FuzzedInitProducerId extends FuzzedApi {

    FuzzedInitProducerId() {
        super(ApiKeys.INIT_PRODUCER_ID);
        field("transactional_id", Draw.mostly((Object) null, ""));
        field("transaction_timeout_ms", Draw.oneOf(60_000, 0, -1, Integer.MAX_VALUE));
        field("producer_id", Draw.mostly(-1, 0, 5, -2));
        field("producer_epoch", Draw.mostly(-1, 0, 5, -2));
        chosenByServer("producer_id");
    }

    /** Waits until each broker has a block of ids, because the first requests do not wait for it. Also uses up the id 0. */
    static void awaitIds(FuzzedServer server) throws IOException {
        Map<String, Object> request = Map.of("transaction_timeout_ms", 0);
        for (int broker = 1; broker <= 2; broker++) {
            Map<String, Object> answer;
            do {
                answer = server.ask(broker, new FuzzedInitProducerId(), 0, request);
            } while (!(answer.get("producer_id") instanceof Alias));
        }
    }
}
