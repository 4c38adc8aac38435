package io.embeddedcluster.rocketmq.oracle;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Predicate;
import org.apache.rocketmq.common.MQVersion;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.SerializeType;

/** A request of a case, which the case can change until it sends it. */
final class Request {

    private final Dialogue dialogue;
    private final Connection connection;
    private final RemotingCommand command;

    Request(Dialogue dialogue, Connection connection, int code) {
        this.dialogue = dialogue;
        this.connection = connection;
        this.command = RemotingCommand.createRequestCommand(code, null);
        command.setVersion(MQVersion.CURRENT_VERSION);
    }

    /** Sets fields, such as {@code topic=$T queueId=1}. A name without {@code =} removes the field. */
    Request with(String fields) {
        for (String field : fields.split(" ", -1)) {
            String[] parts = field.split("=", 2);
            if (parts.length == 2) {
                with(parts[0], parts[1]);
            } else if (!field.isEmpty()) {
                command.getExtFields().remove(field);
            }
        }
        return this;
    }

    Request with(String name, Object value) {
        command.addExtField(name, dialogue.named(value.toString()));
        return this;
    }

    /** Sets the properties of a send, such as {@code TAGS=red DELAY=1}, beside its id. */
    Request properties(String properties) {
        return with("i", ("UNIQ_KEY=id-$T " + properties).replace('=', '\1').replace(' ', '\2'));
    }

    /** Sets the body, with {@code '} for the quotes of JSON. */
    Request body(String text) {
        return body(dialogue.named(text).replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    Request body(byte[] bytes) {
        command.setBody(bytes);
        return this;
    }

    Request binary() {
        command.setSerializeTypeCurrentRPC(SerializeType.ROCKETMQ);
        return this;
    }

    /** Sends the request, and adds the whole answer to the transcript. */
    RemotingCommand ask() throws Exception {
        return dialogue.note(write().answer());
    }

    /** Adds only the code to the transcript. This is for answers in which the real server shows its insides, such as an exception. */
    void askForCode() throws Exception {
        dialogue.note("code " + write().answer().getCode());
    }

    /** Repeats the request until the answer matches, because a real server does much of its work after it has answered. */
    RemotingCommand askUntil(Predicate<RemotingCommand> isWanted) {
        return dialogue.note(await().pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(25))
                .atMost(Dialogue.DEADLINE)
                .until(() -> write().answer(), isWanted));
    }

    RemotingCommand askUntilCode(int code) {
        return askUntil(answer -> answer.getCode() == code);
    }

    void oneWay() throws IOException {
        command.markOnewayRPC();
        write();
    }

    Request write() throws IOException {
        connection.write(bytes());
        return this;
    }

    byte[] bytes() {
        ByteBuffer frame = command.encode();
        byte[] bytes = new byte[frame.remaining()];
        frame.get(bytes);
        return bytes;
    }

    RemotingCommand answer() throws Exception {
        return connection.read(frame -> frame.isResponseType() && frame.getOpaque() == command.getOpaque());
    }
}
