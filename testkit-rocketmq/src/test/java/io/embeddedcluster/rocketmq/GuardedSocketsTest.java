package io.embeddedcluster.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.caller.SelfAttachment;
import io.embeddedcluster.internal.explore.run.store.NamedServers;
import io.embeddedcluster.internal.explore.run.store.OpenPorts;
import io.embeddedcluster.internal.explore.run.store.Outside;
import io.embeddedcluster.internal.explore.run.store.OutsideGuard;
import io.embeddedcluster.internal.jvm.ChildJvm;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The guard of an exploration sees each kind of socket. The test is in this module, because RocketMQ's client brings Netty's native transport. */
@Timeout(120)
@Tag("explores")
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class GuardedSocketsTest {

    /** The agent stays in its JVM. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws IOException {
            try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
                InetSocketAddress address = new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
                OutsideGuard unusedUntilExit = new OutsideGuard(
                        new SelfAttachment().agent(), new Outside(NamedServers.NONE, OpenPorts.now()), () -> true);
                print("socket", () -> new Socket(address.getAddress(), address.getPort()));
                print("channel", () -> SocketChannel.open(address));
                print(
                        "asynchronous",
                        () -> AsynchronousSocketChannel.open().connect(address).get());
                print(
                        "native",
                        () -> new Bootstrap()
                                .group(new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory()))
                                .channel(EpollSocketChannel.class)
                                .handler(new ChannelInboundHandlerAdapter())
                                .connect(address)
                                .sync());
            }
            System.exit(0);
        }

        private static void print(String kind, Callable<?> connect) {
            try {
                System.out.println(kind + " has connected: " + connect.call());
            } catch (Exception refusal) {
                System.out.println(kind + ": " + refusal.getMessage());
            }
        }
    }

    @Test
    void noKindOfSocketConnects() throws IOException {
        Process jvm = ChildJvm.builder(List.of(
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName()))
                .start();
        try {
            assertThat(jvm.inputReader().lines().filter(line -> line.contains("A repeat of the test may reach")))
                    .map(line -> line.substring(0, line.indexOf(':')))
                    .containsExactly("socket", "channel", "asynchronous", "native");
        } finally {
            jvm.destroyForcibly();
        }
    }
}
