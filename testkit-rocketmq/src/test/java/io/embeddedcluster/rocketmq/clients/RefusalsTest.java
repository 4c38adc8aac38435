package io.embeddedcluster.rocketmq.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.MessageSelector;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSysResponseCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusalsTest extends WithClients {

    @Test
    void grpcClientLearnsWhichClientToUse() throws Exception {
        try (Socket socket = connect(cluster.nameServerAddress())) {
            socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.UTF_8));

            assertThat(socket.getInputStream().readAllBytes())
                    .asString(StandardCharsets.UTF_8)
                    .contains("gRPC", "use rocketmq-client");
        }
    }

    @Test
    void tlsWithoutHttp2FailsInTheHandshake() throws Exception {
        try (Socket plain = connect(cluster.nameServerAddress());
                SSLSocket socket = (SSLSocket) SSLContext.getDefault()
                        .getSocketFactory()
                        .createSocket(plain, "127.0.0.1", plain.getPort(), true)) {
            assertThatThrownBy(socket::startHandshake).hasRootCauseInstanceOf(EOFException.class);
        }
    }

    /** The codes ask for an assignment, pop a message, and create a user. */
    @ParameterizedTest
    @CsvSource({"400, no POP consumers", "200050, no POP consumers", "3001, no ACLs"})
    void requestOfAMissingFeatureGetsAdvice(int code, String advice) throws Exception {
        try (Socket socket = connect(cluster.masterOf("broker-a").address())) {
            Channels.newChannel(socket.getOutputStream())
                    .write(RemotingCommand.createRequestCommand(code, null).encode());

            DataInputStream in = new DataInputStream(socket.getInputStream());
            RemotingCommand answer = RemotingCommand.decode(in.readNBytes(in.readInt()));
            assertThat(answer.getCode()).isEqualTo(RemotingSysResponseCode.REQUEST_CODE_NOT_SUPPORTED);
            assertThat(answer.getRemark()).contains(advice);
        }
    }

    @Test
    void consumerWithAnSqlFilterDoesNotStart() throws Exception {
        DefaultMQPushConsumer consumer = pushConsumer("*");
        consumer.subscribe(ORDERS, MessageSelector.bySql("price > 10"));

        assertThatThrownBy(() -> consume(consumer))
                .hasMessageContaining("does not support consumer to filter message by SQL92");
    }

    @Test
    void credentialsAreIgnoredAsByABrokerWithoutAcls() throws Exception {
        // AclClientRPCHook adds these fields, but version 4.9 has it in another jar.
        DefaultMQProducer producer = started(new DefaultMQProducer("shop", new RPCHook() {
            @Override
            public void doBeforeRequest(String address, RemotingCommand request) {
                request.addExtField("AccessKey", "ann");
                request.addExtField("Signature", "any");
            }

            @Override
            public void doAfterResponse(String address, RemotingCommand request, RemotingCommand response) {}
        }));

        producer.send(order("coat"));

        assertThat(cluster.messages(ORDERS)).containsExactly("coat");
    }

    private static Socket connect(String address) throws IOException {
        Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), Integer.parseInt(address.substring(address.indexOf(':') + 1)));
        socket.setSoTimeout(DEADLINE_MILLIS);
        return socket;
    }
}
