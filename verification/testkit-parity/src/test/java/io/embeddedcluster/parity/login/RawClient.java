package io.embeddedcluster.parity.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.awaitility.Awaitility;

/** Sends requests, and writes down the answers. */
final class RawClient implements AutoCloseable {

    /** The beginning of the answer to a step of SCRAM or OAUTHBEARER that has no error. */
    static final String ACCEPTED = "error 0";

    static final String CLOSED = "closed";

    private static final int READ_TIMEOUT_MILLIS = 30_000;
    private static final String NO_GROUPS = "00000007000000000000";

    private final Server server;
    private final List<String> answers = new ArrayList<>();
    private Socket socket;
    private Duration lastWait = Duration.ZERO;

    RawClient(Server server) {
        this.server = server;
        socket = connect(server.address());
    }

    private static Socket connect(String address) {
        String[] parts = address.split(":", 2);
        try {
            Socket socket = new Socket(parts[0], Integer.parseInt(parts[1]));
            socket.setSoTimeout(READ_TIMEOUT_MILLIS);
            return socket;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Server server() {
        return server;
    }

    /** {@return a token for orders} */
    String accessToken(Duration lifetime) {
        return server.tokens().apply("orders", lifetime);
    }

    List<String> answers() {
        return List.copyOf(answers);
    }

    String lastAnswer() {
        return answers.get(answers.size() - 1);
    }

    /** Checks that the story has reached the case that it is about. */
    RawClient gets(String text) {
        assertThat(lastAnswer()).as("the last of %s", answers).contains(text);
        return this;
    }

    RawClient hasWaitedAtLeast(Duration delay) {
        assertThat(lastWait).isGreaterThanOrEqualTo(delay);
        return this;
    }

    RawClient isServed() {
        return groups().gets(NO_GROUPS);
    }

    RawClient isClosed() {
        return groups().gets(CLOSED);
    }

    /** Sends requests until the broker closes the connection. All answers before that must be normal ones. */
    RawClient isServedUntilClosed() {
        Awaitility.await("the broker closes the connection")
                .atMost(Duration.ofSeconds(60))
                .until(() -> {
                    Optional<byte[]> answer = send(ApiKeys.LIST_GROUPS, 0, new ListGroupsRequestData());
                    answer.ifPresent(bytes -> assertThat(bytes).asHexString().isEqualTo(NO_GROUPS));
                    return answer.isEmpty();
                });
        return this;
    }

    RawClient reconnect() {
        close();
        socket = connect(server.address());
        return this;
    }

    /** The answers to ApiVersions differ in other ways, so only its length above zero counts. */
    RawClient versions() {
        note(send(ApiKeys.API_VERSIONS, 0, new ApiVersionsRequestData()));
        answers.set(answers.size() - 1, lastAnswer().replaceFirst("(?<=^[0-9a-f]{12}).+", " …"));
        return this;
    }

    RawClient handshake(int version, String mechanism) {
        return note(send(ApiKeys.SASL_HANDSHAKE, version, new SaslHandshakeRequestData().setMechanism(mechanism)));
    }

    RawClient token(String token) {
        return token(2, token);
    }

    RawClient token(int version, String token) {
        return note(
                send(ApiKeys.SASL_AUTHENTICATE, version, new SaslAuthenticateRequestData().setAuthBytes(bytes(token))));
    }

    RawClient bareToken(String token) {
        return note(exchange(ByteBuffer.wrap(bytes(token))));
    }

    RawClient groups() {
        return note(send(ApiKeys.LIST_GROUPS, 0, new ListGroupsRequestData()));
    }

    RawClient plain(String user, String password) {
        return handshake(1, "PLAIN").token("\0" + user + "\0" + password);
    }

    RawClient bearer(String accessToken) {
        return handshake(1, "OAUTHBEARER").step(bearerMessage(accessToken));
    }

    static String bearerMessage(String accessToken) {
        return "n,,\1auth=Bearer " + accessToken + "\1\1";
    }

    RawClient scram(String user, String password) {
        String first = "n=" + ScramFormatter.saslName(user) + ",r=abc";
        String challenge = handshake(1, "SCRAM-SHA-256").challenge("n,," + first);
        if (challenge.isEmpty()) {
            return this;
        }
        String[] fields = challenge.split(",", -1);
        String last = "c=biws," + fields[0];
        try {
            ScramFormatter scram = new ScramFormatter(ScramMechanism.SCRAM_SHA_256);
            byte[] key = scram.clientKey(scram.saltedPassword(
                    password,
                    Base64.getDecoder().decode(fields[1].substring(2)),
                    Integer.parseInt(fields[2].substring(2))));
            byte[] signature = scram.hmac(scram.storedKey(key), bytes(first + "," + challenge + "," + last));
            return step(last + ",p=" + Base64.getEncoder().encodeToString(ScramFormatter.xor(key, signature)));
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    /** Sends a token. The note of the answer leaves out what depends on chance or time: nonces, salts, signatures and seconds. */
    RawClient step(String token) {
        challenge(token);
        return this;
    }

    private String challenge(String token) {
        Optional<byte[]> answer =
                send(ApiKeys.SASL_AUTHENTICATE, 1, new SaslAuthenticateRequestData().setAuthBytes(bytes(token)));
        if (answer.isEmpty()) {
            answers.add(CLOSED);
            return "";
        }
        SaslAuthenticateResponseData response = new SaslAuthenticateResponseData(
                new ByteBufferAccessor(ByteBuffer.wrap(answer.get()).position(Integer.BYTES)), (short) 1);
        String challenge = new String(response.authBytes(), StandardCharsets.UTF_8);
        answers.add("error " + response.errorCode() + " '" + response.errorMessage() + "', challenge '"
                + challenge.replaceAll("(^|,)([rsv])=[^,]+", "$1$2=…") + "', "
                + Math.round(response.sessionLifetimeMs() / 60_000.0) + " minutes");
        return challenge;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private RawClient note(Optional<byte[]> answer) {
        answers.add(answer.map(bytes -> HexFormat.of().formatHex(bytes) + " "
                        + new String(bytes, StandardCharsets.US_ASCII).replaceAll("[^ -~]+", " "))
                .orElse(CLOSED));
        return this;
    }

    private Optional<byte[]> send(ApiKeys api, int version, ApiMessage body) {
        RequestHeader header = new RequestHeader(api, (short) version, "client", 7);
        ByteBuffer head = MessageUtil.toByteBufferAccessor(header.data(), header.headerVersion())
                .buffer();
        ByteBuffer content =
                MessageUtil.toByteBufferAccessor(body, (short) version).buffer();
        return exchange(ByteBuffer.allocate(head.remaining() + content.remaining())
                .put(head)
                .put(content)
                .flip());
    }

    /** {@return the answer; empty if the broker closes the connection} */
    private Optional<byte[]> exchange(ByteBuffer frame) {
        ByteBuffer framed = ByteBuffer.allocate(Integer.BYTES + frame.remaining())
                .putInt(frame.remaining())
                .put(frame);
        long startNanos = System.nanoTime();
        try {
            socket.getOutputStream().write(framed.array());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] answer = new byte[in.readInt()];
            in.readFully(answer);
            lastWait = Duration.ofNanos(System.nanoTime() - startNanos);
            return Optional.of(answer);
        } catch (SocketTimeoutException e) {
            throw new AssertionError("neither an answer nor the end of the connection after " + answers, e);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
