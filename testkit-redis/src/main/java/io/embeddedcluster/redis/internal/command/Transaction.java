package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.HeapCost;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The requests that a client has sent since {@code MULTI}. */
public final class Transaction {

    private final List<List<Bytes>> requests = new ArrayList<>();
    private boolean isSpoiled;
    private long heapBytes;

    /** Adds a request, which runs at {@code EXEC}. */
    public void add(List<Bytes> request) {
        requests.add(request);
        heapBytes += HeapCost.of(request);
    }

    /** {@return about how many bytes of the heap the requests need} */
    public long heapBytes() {
        return heapBytes;
    }

    /** {@return the requests, in the order in which they run} */
    public List<List<Bytes>> requests() {
        return Collections.unmodifiableList(requests);
    }

    /** The server has refused a request of this transaction. So none of its requests runs. */
    public void spoil() {
        isSpoiled = true;
    }

    public boolean isSpoiled() {
        return isSpoiled;
    }
}
