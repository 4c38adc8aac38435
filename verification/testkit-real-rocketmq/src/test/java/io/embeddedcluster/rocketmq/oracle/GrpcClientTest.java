package io.embeddedcluster.rocketmq.oracle;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.rocketmq.RocketMqCluster;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.grpc.stub.ClientCalls;
import java.io.InputStream;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class GrpcClientTest {
    private static final MethodDescriptor<String, String> QUERY_ROUTE = MethodDescriptor.newBuilder(
                    new Empty(), new Empty())
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("apache.rocketmq.v2.MessagingService/QueryRoute")
            .build();

    /** The channel and the first call are those of rocketmq-client-java. */
    @Test
    void clientWithItsDefaultTlsGetsAdvice() throws Exception {
        try (RocketMqCluster cluster = RocketMqCluster.builder().start()) {
            ManagedChannel channel = NettyChannelBuilder.forTarget(cluster.nameServerAddress())
                    .proxyDetector(address -> null)
                    .sslContext(GrpcSslContexts.forClient()
                            .trustManager(InsecureTrustManagerFactory.INSTANCE)
                            .build())
                    .build();
            try {
                assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(
                                channel, QUERY_ROUTE, CallOptions.DEFAULT.withDeadlineAfter(2, TimeUnit.MINUTES), ""))
                        .hasMessageContaining("use rocketmq-client");
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private static final class Empty implements MethodDescriptor.Marshaller<String> {
        @Override
        public InputStream stream(String value) {
            return InputStream.nullInputStream();
        }

        @Override
        public String parse(InputStream bytes) {
            return "";
        }
    }
}
