package io.embeddedcluster.rocketmq.internal.check;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.rocketmq.internal.event.BrokerEvent;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One message as one master has accepted it from a client. Threading: under the lock of the ledger. */
final class Copy {

    final NodeName master;
    final String client;
    final String label;
    final int epoch;
    final long logOffset;
    final long micros;
    final boolean isAwaited;
    final boolean isOneWay;

    /** The result that has left the master; null if the client has got no answer. */
    @Nullable
    ResponseCode receipt;

    /** Whether each broker that the controller may elect had the message before the answer. */
    boolean isReplicated;

    Copy(NodeName master, BrokerEvent.Accepted send, StoredMessage stored, long micros) {
        this.master = master;
        this.client = send.client();
        this.label = MessageText.label(stored.message());
        this.epoch = send.epoch();
        this.logOffset = stored.logOffset();
        this.micros = micros;
        this.isOneWay = send.isOneWay();
        this.isAwaited = send.isAwaited();
    }

    boolean isConfirmed() {
        return receipt == ResponseCode.SUCCESS;
    }

    Finding finding(String name, Finding.Status status, MessageKey key, String story, long endMicros) {
        String message =
                "message " + (label.isEmpty() ? key.id() : RecordText.quoted(label)) + " of topic " + key.topic();
        return new Finding(name, status, message + " " + story, key.topic(), client, micros, endMicros, List.of());
    }
}
