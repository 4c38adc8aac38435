package io.embeddedcluster.rocketmq.real;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.auth.config.AuthConfig;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.MQVersion;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.namesrv.NamesrvConfig;
import org.apache.rocketmq.namesrv.NamesrvController;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.store.config.MessageStoreConfig;

/**
 * One real server, with the system properties as its settings. It prints its address when it serves, and ends when its input closes.
 * A broker reads the address of the name server from its input, so that both can start side by side.
 */
final class ServerMain {

    static final String READY = "ready at ";

    private ServerMain() {}

    /** Runs a server. The argument is {@code namesrv} or {@code broker}. */
    public static void main(String[] arguments) {
        CompletableFuture<String> nameServer = new CompletableFuture<>();
        new Thread(() -> {
                    try {
                        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                                .lines()
                                .forEach(nameServer::complete);
                    } finally {
                        Runtime.getRuntime().halt(0);
                    }
                })
                .start();
        try {
            System.setProperty(RemotingCommand.REMOTING_VERSION_KEY, Integer.toString(MQVersion.CURRENT_VERSION));
            NettyServerConfig listener = new NettyServerConfig();
            listener.setBindAddress("127.0.0.1");
            listener.setListenPort(0);
            if (arguments[0].equals("broker")) {
                startBroker(listener, nameServer);
            } else {
                startNameServer(listener);
            }
            System.out.println(READY + "127.0.0.1:" + listener.getListenPort());
        } catch (Throwable problem) { // The threads of a server that has half started would keep the process alive.
            problem.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    private static void startNameServer(NettyServerConfig listener) throws Exception {
        NamesrvController server = new NamesrvController(configured(new NamesrvConfig()), listener);
        server.initialize();
        server.start();
    }

    private static void startBroker(NettyServerConfig listener, CompletableFuture<String> nameServer) throws Exception {
        BrokerConfig config = configured(new BrokerConfig());
        BrokerController broker = new BrokerController(
                config, listener, new NettyClientConfig(), configured(new MessageStoreConfig()), new AuthConfig());
        config.setNamesrvAddr(nameServer.get());
        if (!broker.initialize() || !(broker.getMessageStore().getHaService() instanceof LoopbackHaService)) {
            throw new IllegalStateException("the broker cannot open its store, or would listen on all interfaces");
        }
        broker.start();
    }

    private static <T> T configured(T config) {
        MixAll.properties2Object(System.getProperties(), config);
        return config;
    }
}
