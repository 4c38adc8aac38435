package io.embeddedcluster.parity.fuzz;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for transactions with valid and invalid filters. Transactions of other stories are left out. */
final class FuzzedListTransactions extends FuzzedApi {

    FuzzedListTransactions() {
        super(ApiKeys.LIST_TRANSACTIONS);
        field("state_filters.each", Draw.oneOf("Ongoing", "Empty", "Dead", "PrepareEpochFence", "ongoing", "Lost", ""));
        field("producer_id_filters.each", Draw.oneOf(0L, -1L));
        field("duration_filter", Draw.oneOf(-1L, 0L, 1_000_000L));
        field("transactional_id_pattern", Draw.oneOf(null, "", "a.*", "(", "(?=a)", "(a)\\1", "a*+", "a\\++"));
        chosenByServer("producer_id");
        unordered("transaction_states");
    }

    @Override
    void normalise(Map<String, Object> answer, World world) {
        each(answer, "transaction_states").removeIf(each -> !world.isOfThisStory(each.get("transactional_id")));
        // The real broker returns each of them once, in the order of a hash table.
        answer.computeIfPresent(
                "unknown_state_filters",
                (field, states) ->
                        ((List<?>) states).stream().distinct().sorted().toList());
    }
}
