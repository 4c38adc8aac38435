package io.embeddedcluster.rabbitmq.internal.wire;

import java.util.List;

/**
 * The methods that a client can send, with the ids of their class and of the method.
 *
 * @spec https://www.rabbitmq.com/docs/specification AMQP 0-9-1, with the extensions of RabbitMQ
 */
public enum MethodId {
    CONNECTION_START_OK(10, 11),
    CONNECTION_TUNE_OK(10, 31),
    CONNECTION_OPEN(10, 40),
    CONNECTION_CLOSE(10, 50),
    CONNECTION_CLOSE_OK(10, 51),
    CONNECTION_UPDATE_SECRET(10, 70),
    CHANNEL_OPEN(20, 10),
    CHANNEL_FLOW(20, 20),
    CHANNEL_CLOSE(20, 40),
    CHANNEL_CLOSE_OK(20, 41),
    ACCESS_REQUEST(30, 10),
    EXCHANGE_DECLARE(40, 10),
    EXCHANGE_DELETE(40, 20),
    EXCHANGE_BIND(40, 30),
    EXCHANGE_UNBIND(40, 40),
    QUEUE_DECLARE(50, 10),
    QUEUE_BIND(50, 20),
    QUEUE_PURGE(50, 30),
    QUEUE_DELETE(50, 40),
    QUEUE_UNBIND(50, 50),
    QOS(60, 10),
    CONSUME(60, 20),
    CANCEL(60, 30),
    PUBLISH(60, 40),
    GET(60, 70),
    ACK(60, 80),
    REJECT(60, 90),
    RECOVER_ASYNC(60, 100),
    RECOVER(60, 110),
    NACK(60, 120),
    CONFIRM_SELECT(85, 10),
    TX_SELECT(90, 10),
    TX_COMMIT(90, 20),
    TX_ROLLBACK(90, 30),
    /** A method that only a server sends, or that answers a question which RabbitMQ never asks. */
    OTHER(0, 0);

    private static final List<MethodId> ALL = List.of(values());

    private final int code;

    MethodId(int classId, int methodId) {
        this.code = code(classId, methodId);
    }

    static int code(int classId, int methodId) {
        return (classId << Short.SIZE) | methodId;
    }

    /** {@return both ids, as the first 32 bits of a method frame} */
    public int code() {
        return code;
    }

    static MethodId of(int code) {
        for (MethodId id : ALL) {
            if (id.code == code) {
                return id;
            }
        }
        return OTHER;
    }
}
