package io.embeddedcluster.rabbitmq.internal.definitions;

// Reference rabbitmq#differences-of-the-management-api: For an invalid request body, some error texts differ from
// RabbitMQ's.
/** A definitions file or the body of a request is wrong. The message is a sentence for the author of a file. */
public final class InvalidInputException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String reason;

    /** Makes an error whose sentence is also its reason. */
    public InvalidInputException(String sentence) {
        this(sentence, sentence);
    }

    InvalidInputException(String sentence, String reason) {
        super(sentence, null, false, false);
        this.reason = reason;
    }

    /** {@return the error for a part of RabbitMQ that the nodes lack} */
    static InvalidInputException lacking(String feature) {
        return new InvalidInputException("the testkit has no " + feature);
    }

    /** {@return the sentence for the author of a file} */
    public String sentence() {
        return String.valueOf(getMessage());
    }

    /** {@return the words in which the management API refuses the input} */
    public String reason() {
        return reason;
    }

    InvalidInputException at(String place) {
        return new InvalidInputException(place + ": " + sentence());
    }
}
