package io.embeddedcluster.corpus.sql;

import io.embeddedcluster.world.junit.ExploreTest;

/**
 * A service commits an order, and then sends its event. If the send fails, the order has no event. The twin has an outbox.
 *
 * @see <a href="https://github.com/eclipse-dirigible/dirigible/pull/6854">eclipse-dirigible/dirigible#6854</a>
 */
class OrderIsStoredThenSent extends PlacedOrders {

    @ExploreTest
    void eachOrderHasItsEvent() {
        ITEMS.forEach(isWrong ? orders::storeThenSend : orders::storeWithOutbox);

        assertOrdersAndEvents();
    }
}
