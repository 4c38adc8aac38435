package io.embeddedcluster.rabbitmq.internal.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.rabbitmq.internal.engine.QueueFacts;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.MessageProperties;
import io.embeddedcluster.rabbitmq.internal.wire.Property;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueueAccountsTest {

    private static final Resource ORDERS = Resource.queue("/", "orders");
    private static final MessageProperties PERSISTENT =
            MessageProperties.read(ByteBuffer.wrap(new byte[] {0x10, 0, 2}));

    private final QueueAccounts accounts = new QueueAccounts();
    private final DeliveryQueues channel = new DeliveryQueues(name -> accounts.of(Resource.queue("/", name)));

    private void confirm(boolean isQuorum, MessageProperties... messages) {
        accounts.open(ORDERS, isQuorum);
        List.of(messages).forEach(accounts.of(ORDERS).orElseThrow()::confirmed);
    }

    private CheckResult check(int readyCount) {
        return accounts.check(queue -> new QueueFacts(readyCount, 0, 0, 0, 1, List.of(1)));
    }

    private static ClientMethod.Consume consume(boolean isNoAck) {
        return new ClientMethod.Consume("orders", "tag", isNoAck, false, false, Table.EMPTY);
    }

    @Test
    void confirmedMessageIsInItsQueueOrDeliveredOrLost() {
        confirm(true, PERSISTENT, MessageProperties.NONE);
        channel.requested(consume(false));
        channel.delivered("tag", 1);
        assertThat(check(1).isValid()).isTrue();
        assertThat(check(0).anomalies())
                .singleElement()
                .asString()
                .startsWith("lost-message")
                .endsWith("at least 1 of them");
    }

    @Test
    void classicQueueMayLoseATransientMessageAndAnyQueueAnExpiringMessage() {
        confirm(false, MessageProperties.NONE, PERSISTENT.with(Property.EXPIRATION, FieldValue.of("1")));
        assertThatThrownBy(() -> check(0)).hasMessageContaining("compared nothing");
    }

    @Test
    void getMayHaveTakenAMessageUntilItsAnswerIsEmpty() {
        confirm(false, PERSISTENT);
        ClientMethod.Get get = new ClientMethod.Get("", true);
        channel.declared("orders");
        channel.requested(get);
        assertThat(check(0).isValid()).isTrue();
        channel.gotNothing(get);
        assertThat(check(0).isValid()).isFalse();
    }

    @Test
    void summaryNamesAQueueWhoseMessagesCanLeaveUnseen() {
        confirm(true, PERSISTENT);
        channel.requested(consume(true));
        assertThatThrownBy(() -> check(0))
                .hasMessageContainingAll(
                        "compared nothing", "queue orders was not checked, because a consumer with automatic");
    }
}
