package io.embeddedcluster.redis.internal.wire;

/** A command refuses its arguments or cannot run. The client gets the message as an error. */
public final class CommandException extends RuntimeException {

    private static final long serialVersionUID = 1L;
    private static final String OUT_OF_MEMORY = "OOM command not allowed when used memory > 'maxmemory'.";

    /** @param error with its code as the first word, as in {@code ERR syntax error} */
    public CommandException(String error) {
        super(error, null, false, false);
    }

    /** {@return the error that the client gets} */
    public Reply reply() {
        return Reply.error(String.valueOf(getMessage()));
    }

    /** {@return the error for a value of another type than the command needs} */
    public static CommandException wrongType() {
        return new CommandException("WRONGTYPE Operation against a key holding the wrong kind of value");
    }

    /** {@return the error of a replica that has lost its master, and must not serve old data} */
    public static CommandException masterDown() {
        return new CommandException("MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.");
    }

    /** {@return the error of a server whose memory is full} */
    public static CommandException outOfMemory() {
        return new CommandException(OUT_OF_MEMORY);
    }

    /** {@return the same error, with the reason why the heap of the JVM has no room} */
    public static CommandException outOfHeap(String reason) {
        return new CommandException(
                OUT_OF_MEMORY + " " + reason + " in the heap of this JVM (expected: less data, or a larger -Xmx)");
    }

    /** {@return the error for arguments in an order or combination that the command does not know} */
    public static CommandException syntax() {
        return new CommandException("ERR syntax error");
    }
}
