package io.embeddedcluster.internal.http;

import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.internal.host.live.http.HttpReader;
import io.embeddedcluster.internal.passage.Passage;
import io.embeddedcluster.internal.passage.WaitingBytes;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;

/** One request and its answer. The rules of the edge decide at the head of the answer, so a stream of events passes as it comes. */
final class Exchange {

    // Reference http#what-the-link-changes: The stub sees the proxy's port as the remote port, and not the client's
    // port.
    // Reference http#what-the-link-changes: If a client disconnects before it has the answer to a write, such as a
    // `POST`, the proxy stays connected to the stub for up to 10 s. A retry of the client may need the answer.
    /** The stub gets this time to finish an answer whose client has gone, because a repeat may need the answer. */
    private static final Duration FINISH_LIMIT = Duration.ofSeconds(10);

    private static final int CONTINUE = 100;
    private static final int SWITCHING_PROTOCOLS = 101;

    /** The way of the request or answer to the other end. */
    private enum Gate {
        /** The head of the answer has not come. */
        UNDECIDED,
        HELD,
        DROPPED,
        OPEN
    }

    private final StubConnection connection;
    private final HttpCall call;
    private final StoredAnswers answers;

    /** Empty for a call of the test, which is no moment. */
    private final Optional<EdgeRequest> atEdge;

    private final WaitingBytes unread = new WaitingBytes();
    private final WaitingBytes unsent = new WaitingBytes();
    private HttpReader reader;
    private Optional<StoredAnswers.Answer> answer = Optional.empty();
    private Gate gate = Gate.UNDECIDED;
    private boolean isAtStub;

    /** The step after the bytes of the answer; empty until its end. */
    private Optional<Runnable> ending = Optional.empty();

    private Runnable whenClientLeaves = () -> {};

    Exchange(StubConnection connection, HttpCall call) {
        this.connection = connection;
        this.call = call;
        answers = connection.stub.answers();
        reader = HttpReader.ofResponse(call.method());
        String peer = connection.client.peer();
        atEdge = connection.stub.isOfTest(peer, call) ? Optional.empty() : Optional.of(call.atEdge(peer));
    }

    void begin() {
        atEdge.ifPresentOrElse(new OfRequest()::admit, this::forward);
    }

    private void serve() {
        Optional<StoredAnswers.Answer> stored = answers.find(call);
        if (!connection.client.isOpen() && (stored.isPresent() || call.isSafe())) {
            connection.next();
        } else if (stored.isEmpty()) {
            answer = Optional.of(answers.begin(call));
            connection.stub.log().add(call);
            forward();
        } else if (stored.get().isAwaited()) {
            stored.get().whenKnown(this::serve);
        } else {
            answer = stored;
            receive(stored.get().answerTo(call));
            if (ending.isEmpty()) {
                endWith(() -> connection.end(false, false));
            }
        }
    }

    private void forward() {
        isAtStub = true;
        connection.upstream.send(call.bytes());
        if (!connection.client.isOpen()) {
            letStubFinish();
        }
    }

    /** Before the request, a stub can only announce that it closes an idle connection. */
    void onBytesOfStub(ByteBuffer bytes) {
        if (isAtStub) {
            receive(bytes);
        }
    }

    private void receive(ByteBuffer bytes) {
        unread.add(bytes);
        try {
            readAnswer();
        } catch (IllegalArgumentException malformed) {
            unsent.add(unread.takeAll());
            breakOff(() -> connection.giveUp(unsent.takeAll()));
            return;
        }
        if (reader.isComplete()) {
            completeAnswer();
            unsent.add(unread.takeAll());
            ending = Optional.of(connection::next);
        }
        if (gate == Gate.UNDECIDED && reader.head().isPresent()) {
            OfAnswer passage = new OfAnswer();
            atEdge.ifPresentOrElse(passage::release, passage::pass);
        } else {
            flush();
        }
    }

    private void readAnswer() {
        boolean hadHead = reader.head().isPresent();
        ByteBuffer piece = unread.take(reader.read(unread.waiting()));
        unsent.add(piece);
        if (reader.head().isEmpty()) {
            return;
        }
        if (status() / 100 == 1 && status() != SWITCHING_PROTOCOLS) {
            ByteBuffer interim = unsent.takeAll();
            if (status() != CONTINUE || !call.hasGotContinue()) {
                connection.pass(interim);
            }
            reader = HttpReader.ofResponse(call.method());
            readAnswer();
        } else {
            answer.ifPresent(stored -> stored.add(hadHead ? piece : unsent.waiting()));
        }
    }

    private int status() {
        return reader.head().orElseThrow().status();
    }

    private void completeAnswer() {
        if (isAtStub) {
            isAtStub = false;
            answer.ifPresent(stored -> stored.complete(status()));
        }
    }

    /** The client does not notice the end of an idle connection to the stub. */
    void stubHasEnded(boolean isReset) {
        if (isAtStub && !isReset && reader.endsWithConnection()) {
            completeAnswer();
            endWith(() -> connection.end(false, false));
        } else if (isAtStub) {
            unsent.add(unread.takeAll());
            breakOff(() -> connection.end(isReset, false));
        }
    }

    /** A test can let its stub break an answer. The client gets the same bytes as without the link. */
    private void breakOff(Runnable last) {
        isAtStub = false;
        answer.ifPresent(StoredAnswers.Answer::forget);
        gate = gate == Gate.UNDECIDED ? Gate.OPEN : gate;
        endWith(last);
    }

    private void endWith(Runnable last) {
        ending = Optional.of(last);
        flush();
    }

    private void flush() {
        if (gate == Gate.OPEN || !connection.client.isOpen()) {
            connection.pass(unsent.takeAll());
            Optional<Runnable> due = ending;
            ending = ending.map(any -> () -> {});
            due.ifPresent(Runnable::run);
        } else {
            connection.upstream.reading(unsent.sizeBytes() < IncomingRequest.MOST_BYTES);
        }
    }

    int requestBytes() {
        return call.bytes().limit();
    }

    boolean isDropped() {
        return gate == Gate.DROPPED;
    }

    /** @param isFault whether a fault has ended the connection */
    void clientHasGone(boolean isFault) {
        boolean isOwed = isFault || gate == Gate.HELD || gate == Gate.DROPPED;
        if (isOwed) {
            answer.ifPresent(StoredAnswers.Answer::owe);
        }
        whenClientLeaves.run();
        if (isAtStub && (isOwed || !call.isSafe())) {
            letStubFinish();
        } else {
            connection.upstream.close();
        }
    }

    private void letStubFinish() {
        connection.upstream.reading(true);
        connection.host.timers().schedule(FINISH_LIMIT, () -> {
            answer.filter(StoredAnswers.Answer::isAwaited).ifPresent(StoredAnswers.Answer::forget);
            connection.upstream.close();
        });
    }

    private abstract class Step extends Passage {

        Step() {
            super(connection.host);
        }

        @Override
        protected void stop(boolean isForEver) {
            gate = isForEver ? Gate.DROPPED : Gate.HELD;
        }

        @Override
        protected void reset() {
            stop(true);
            connection.end(true, true);
        }

        @Override
        protected void close(String reason) {
            stop(true);
            connection.end(false, true);
        }
    }

    private final class OfRequest extends Step {

        @Override
        protected void pass() {
            gate = Gate.UNDECIDED;
            serve();
        }

        @Override
        protected void refuse(String status) {
            connection.send("HTTP/1.1 " + status + "\r\nRetry-After: 1\r\nContent-Length: 0\r\n\r\n");
            connection.next();
        }
    }

    private final class OfAnswer extends Step {

        @Override
        protected void pass() {
            gate = Gate.OPEN;
            flush();
        }

        @Override
        protected void onDisconnect(Runnable task) {
            whenClientLeaves = task;
            if (!connection.client.isOpen()) {
                task.run();
            }
        }

        @Override
        protected void refuse(String status) {
            throw new IllegalStateException("the stub has served the request, so the link cannot answer " + status);
        }
    }
}
