package io.embeddedcluster.internal.kafka.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.kafka.fixture.ManualHost;
import io.embeddedcluster.internal.kafka.fixture.RecordedStream;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.RequestFrame;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClusterRequest;
import io.embeddedcluster.internal.kafka.wire.message.DescribeClusterResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** One connection whose handler answers when the test says so. */
class KafkaConnectionTest {

    private final ManualHost host = new ManualHost();
    private final RequestMemory memory = new RequestMemory();
    private final List<RecordedStream> streams = new ArrayList<>();
    private final RecordedStream stream = client();
    private final List<Request<DescribeClusterRequest, DescribeClusterResponse>> served = new ArrayList<>();
    private final List<String> ends = new ArrayList<>();
    private final KafkaConnection connection = connect(stream);

    @Test
    void aMutedConnectionAnswersAtOnceAndServesTheNextRequestAfterTheThrottleTime() {
        receive(request(1));
        receive(request(2));
        connection.mute(Duration.ofMillis(700));
        answer(0);

        host.advance(Duration.ofMillis(699));
        assertThat(stream.events()).containsExactly("sent 1", "reading false");
        assertThat(served).hasSize(1);

        host.advance(Duration.ofMillis(1));
        assertThat(stream.events()).endsWith("reading true");
        assertThat(served).hasSize(2);
    }

    @Test
    void aRequestWaitsForTheResponseToTheOneBefore() {
        receive(request(1));
        receive(request(2));
        assertThat(served).hasSize(1);

        answer(0);

        assertThat(served).hasSize(2);
        answer(1);
        assertThat(stream.events()).containsExactly("sent 1", "sent 2");
    }

    @Test
    void aRequestWithoutAResponseKeepsTheOrder() {
        receive(request(1));
        receive(request(2));

        served.get(0).respondNothing();
        answer(1);

        assertThat(stream.events()).containsExactly("sent 2");
    }

    @Test
    void anInvalidFrameClosesTheConnectionAfterEarlierResponses() {
        receive(request(1));
        receive(ByteBuffer.allocate(4).putInt(-1).flip());
        receive(request(2));
        assertThat(stream.events()).isEmpty();

        answer(0);

        assertThat(stream.events()).containsExactly("sent 1", "closed");
        assertThat(served).hasSize(1);
        assertThat(ends).containsExactly("ended");
        assertThat(host.journalLines())
                .singleElement()
                .asString()
                .startsWith("connection-refused peer=client a reason=");
    }

    @Test
    void anInvalidHeaderClosesTheConnectionAtOnce() {
        receive(ByteBuffer.allocate(8).putInt(4).putInt(-1).flip());

        assertThat(stream.events()).containsExactly("closed");
        assertThat(ends).containsExactly("ended");
    }

    @Test
    void aRequestWaitsUntilTheClientHasReadTheResponseBefore() {
        receive(request(1));
        stream.writable(false);
        answer(0);
        receive(request(2));
        assertThat(served).hasSize(1);

        stream.writable(true);
        connection.onWritable();

        assertThat(served).hasSize(2);
    }

    @Test
    void readingPausesWhileTooManyBytesWait() {
        receive(request(1));
        receive(padded(request(2), KafkaConnection.MAX_WAITING_BYTES - 1));
        assertThat(stream.events()).isEmpty();

        receive(request(3));
        assertThat(stream.events()).containsExactly("reading false");

        answer(0);
        assertThat(stream.events()).containsExactly("reading false", "sent 1", "reading true");
    }

    @Test
    void longRequestsWaitUntilThereIsMemory() {
        int size = 60 << 20;
        receive(padded(request(1), size).limit(100));
        KafkaConnection other = connect(client());
        ByteBuffer second = padded(request(2), size);
        other.onBytes(second.slice(0, KafkaConnection.MAX_WAITING_BYTES));
        KafkaConnection third = connect(client());
        third.onBytes(request(3));
        assertThat(served).as("short requests do not wait").hasSize(1);

        connection.onClosed("gone");
        other.onBytes(second.slice(
                KafkaConnection.MAX_WAITING_BYTES, second.remaining() - KafkaConnection.MAX_WAITING_BYTES));

        assertThat(served).hasSize(2);
        assertThat(streams.get(1).events()).containsExactly("reading false", "reading true");
    }

    @Test
    void aClosedConnectionAbandonsItsRequest() {
        receive(request(1));
        List<String> abandoned = new ArrayList<>();
        served.get(0).onAbandoned(() -> abandoned.add("abandoned"));

        connection.onClosed("gone");
        connection.onClosed("gone");
        answer(0);

        assertThat(abandoned).containsExactly("abandoned");
        assertThat(ends).containsExactly("ended");
        assertThat(stream.events()).isEmpty();
    }

    @Test
    void aConnectionClosedWithinAFrameIsInTheJournal() {
        receive(ByteBuffer.allocate(6).putInt(100).putShort((short) 1).flip());

        connection.onClosed("gone");

        assertThat(host.journalLines()).containsExactly("connection-closed peer=client a reason=gone within a frame");
    }

    @Test
    void aRequestIsAnsweredOnce() {
        receive(request(1));
        answer(0);

        assertThatThrownBy(() -> answer(0))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("a request of client a was answered twice");
    }

    @Test
    void theNextRequestRunsTheCallbackOfTheOpenOne() {
        List<String> asked = new ArrayList<>();
        receive(request(1));
        served.get(0).onNextRequest(() -> asked.add("first"));
        assertThat(asked).isEmpty();
        receive(request(2));
        assertThat(asked).containsExactly("first");

        answer(0);
        served.get(0).onNextRequest(() -> asked.add("one that is answered"));
        assertThat(asked).containsExactly("first");
    }

    @Test
    void theHandlerGetsTheContextOfTheRequest() {
        receive(request(1));

        assertThat(served.get(0).context())
                .isEqualTo(new RequestContext("me", "client a", false, ClientSoftware.UNKNOWN));
    }

    @Test
    void anIdleConnectionIsClosedAfterItsTimeout() {
        new IdleConnections(host, Duration.ofMillis(800)).watch(connection);
        host.advance(Duration.ofMillis(350));
        receive(request(1));
        host.advance(Duration.ofMillis(350));
        answer(0);

        host.advance(Duration.ofMillis(799));
        assertThat(stream.events()).containsExactly("sent 1");
        host.advance(Duration.ofMillis(1));
        assertThat(stream.events()).containsExactly("sent 1", "closed");
    }

    private static ByteBuffer padded(ByteBuffer request, int size) {
        ByteBuffer padded = ByteBuffer.allocate(size).put(request).rewind();
        return padded.putInt(0, size - Integer.BYTES);
    }

    private static RecordedStream client() {
        return new RecordedStream(response -> "sent " + response.correlationId());
    }

    private KafkaConnection connect(RecordedStream recorded) {
        streams.add(recorded);
        RequestDispatcher dispatcher = new RequestDispatcher(host, id -> Optional.empty());
        HandlerGroup group = to -> to.register(new Keeper());
        group.registerOn(dispatcher);
        return new KafkaConnection(recorded, dispatcher, host, memory, 100 << 20, ended -> ends.add("ended"));
    }

    private void receive(ByteBuffer bytes) {
        connection.onBytes(bytes);
    }

    private void answer(int index) {
        served.get(index).respond(new DescribeClusterResponse());
    }

    private static ByteBuffer request(int correlationId) {
        List<ByteBuffer> parts = RequestFrame.encode(
                ApiKey.DESCRIBE_CLUSTER, (short) 0, correlationId, "me", new DescribeClusterRequest());
        ByteBuffer whole = ByteBuffer.allocate(
                parts.stream().mapToInt(ByteBuffer::remaining).sum());
        parts.forEach(part -> whole.put(part.duplicate()));
        return whole.flip();
    }

    /** Keeps each request for the test to answer. */
    private final class Keeper extends RequestHandler<DescribeClusterRequest, DescribeClusterResponse> {

        Keeper() {
            super(ApiKey.DESCRIBE_CLUSTER, DescribeClusterRequest.TYPE);
        }

        @Override
        public void handle(Request<DescribeClusterRequest, DescribeClusterResponse> request) {
            served.add(request);
        }

        @Override
        public Optional<DescribeClusterResponse> errorResponse(
                DescribeClusterRequest request, short version, ErrorCode error) {
            return Optional.empty();
        }
    }
}
