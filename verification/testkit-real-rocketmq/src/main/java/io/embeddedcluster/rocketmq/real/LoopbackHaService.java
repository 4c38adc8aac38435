package io.embeddedcluster.rocketmq.real;

import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.ha.DefaultHAService;

/** Binds the port for slaves to 127.0.0.1. RocketMQ has no setting for this, and finds this class in {@code META-INF/service}. */
public final class LoopbackHaService extends DefaultHAService {

    @Override
    public void init(DefaultMessageStore store) throws IOException {
        super.init(store);
        try {
            Field address = AcceptSocketService.class.getDeclaredField("socketAddressListen");
            address.setAccessible(true);
            address.set(acceptSocketService, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        } catch (ReflectiveOperationException changed) {
            throw new IOException("this version of RocketMQ would listen on all interfaces", changed);
        }
    }
}
