package io.embeddedcluster.parity.wire;

import java.util.List;
import java.util.Set;

/**
 * One request, and the reaction of one server.
 *
 * @param label the request in words
 * @param operations the numbers of the requested operations, including the parts of a multi
 * @param answers the normalised answers: events before the reply, the reply, and the end of the connection
 */
record RecordedExchange(String label, Set<Integer> operations, List<Answer> answers) {

    /** Fills the gap if one server has fewer exchanges than the other. */
    static final RecordedExchange NOTHING = new RecordedExchange("nothing", Set.of(), List.of());

    /** {@return whether the server refused the request or closed the connection} */
    boolean isError() {
        return answers.stream().anyMatch(Answer::isError);
    }

    /**
     * One frame, or the end of the connection.
     *
     * @param text a description for people
     * @param bytes the normalised bytes, in hexadecimal
     * @param isError whether the frame reports an error
     * @param errors the error codes in the frame, including those of the parts of a multi; 0 is one of them
     */
    record Answer(String text, String bytes, boolean isError, Set<Integer> errors) {

        /** Creates an answer without error codes. */
        Answer(String text, String bytes, boolean isError) {
            this(text, bytes, isError, Set.of());
        }
    }
}
