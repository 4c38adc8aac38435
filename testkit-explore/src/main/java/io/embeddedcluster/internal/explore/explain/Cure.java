package io.embeddedcluster.internal.explore.explain;

import java.util.Optional;

/** The usual corrections. A {@link Mechanism} chooses a cure. Each cure has a section in the {@link CurePage}. */
enum Cure {
    IGNORE_SECOND_DELIVERY("Make the second delivery change nothing", "a-record-appears-twice"),
    IGNORE_REPEATED_WRITE("Give the write an id, so that a repeat changes nothing", "a-write-is-done-twice"),
    RECOGNIZE_OWN_WRITE(
            "If a repeated write is refused, check whether the first try has made it", "an-own-write-looks-foreign"),
    FENCE("Let the store refuse the write of a former owner", "an-old-instance-keeps-working"),
    CLAIM("Claim the work in one atomic step, before it begins", "two-replicas-do-the-same-work"),
    SEND_IN_ORDER(
            "Send the next message of a key only after the last message is acknowledged",
            "messages-are-sent-out-of-order"),
    KEEP_ORDER(
            "Finish each message of a key before the next, or let the store refuse an older version",
            "an-older-message-wins"),
    AWAIT_REPLICAS("Count a write as done only when it is durable", "an-acknowledged-write-is-lost"),
    CHECK_SENDS("Act on each failed send: send again, or report the error", "a-failed-send-goes-unnoticed"),
    CONFIRM_LAST("Confirm or remove a message only after all its work is stored", "work-is-lost-in-a-crash"),
    MARK_LAST("Store the mark together with the work, or after it", "a-mark-hides-undone-work"),
    STOP_LISTENER_FIRST("Stop the listener first, and confirm only work that is stored", "work-is-lost-in-a-shutdown"),
    RETRY(
            "Confirm a message only after all its work has succeeded, and try again until then",
            "work-is-dropped-after-an-error"),
    TIME_OUT("Give each call a timeout, and then try again", "a-call-waits-for-ever"),
    GO_ON(
            "After an error, give the message back, connect again, and go on consuming",
            "the-application-makes-no-progress"),
    TAKE_OVER(
            "Let each lock or claim expire, and take over the work of a dead consumer",
            "a-dead-consumer-keeps-its-work"),
    PREPARE_AGAIN(
            "Create a group, load a script, or reset an offset whenever the server lacks it",
            "a-server-comes-back-empty"),
    SET_ASIDE(
            "Set an unreadable record aside, and go on with the next record", "an-unreadable-record-blocks-the-others"),
    SEND_AFTER_COMMIT("Send the message only after the commit, best from an outbox", "a-message-overtakes-its-commit"),
    REPORT_ERROR(
            "Throw an exception if a write has failed, or if its outcome is unknown", "a-call-gives-a-wrong-answer"),
    ONE_TRANSACTION(
            "Store all work of the call in one transaction, and send its messages from an outbox",
            "a-call-is-half-done");

    private final String advice;
    private final String section;

    Cure(String advice, String section) {
        this.advice = advice;
        this.section = section;
    }

    /** {@return the advice, with the address of its section if the page exists} */
    String text(Optional<String> page) {
        return advice + page.map(address -> ": " + address + "#" + section).orElse(".");
    }
}
