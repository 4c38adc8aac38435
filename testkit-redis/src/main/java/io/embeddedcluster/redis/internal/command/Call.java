package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.data.Value;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Numbers;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One request while its command runs: the arguments, the keys of the client's database, and what else the command leaves behind. */
public final class Call {

    /** A command that waits longer waits forever. */
    private static final Duration LONGEST_WAIT = Duration.ofDays(100 * 365);

    private final List<Bytes> request;
    private final ClientState client;
    private final Keyspace keys;
    private @Nullable List<List<Bytes>> effects;
    private List<Event> events = List.of();
    private @Nullable Wait wait;
    private @Nullable Supplier<Reply> rest;
    private @Nullable Consumer<Consumer<Reply>> later;

    /** @param keys of the client's database, with the time that the command sees */
    public Call(List<Bytes> request, ClientState client, Keyspace keys) {
        this.request = request;
        this.client = client;
        this.keys = keys;
    }

    /** {@return the client that has sent the request} */
    public ClientState client() {
        return client;
    }

    /** {@return the keys of the client's database} */
    public Keyspace keys() {
        return keys;
    }

    /** {@return the time that the command sees, in milliseconds since 1970} */
    public long nowMillis() {
        return keys.nowMillis();
    }

    /** {@return the number of arguments, with the name of the command} */
    public int count() {
        return request.size();
    }

    /** {@return the name of the command in lower case} */
    public String name() {
        return argument(0).text().toLowerCase(Locale.ROOT);
    }

    /** {@return an argument; index 0 is the name of the command} */
    public Bytes argument(int index) {
        return request.get(index);
    }

    /** {@return the arguments from this index on} */
    public List<Bytes> argumentsFrom(int index) {
        return index == 0 ? request : request.subList(index, request.size());
    }

    /** {@return whether there is an argument at this index, and it is this word in upper or lower case} */
    public boolean isWord(int index, String word) {
        return index < request.size() && request.get(index).isWord(word);
    }

    /**
     * Returns an argument that must be an integer.
     *
     * @throws CommandException if it is not
     */
    public long whole(int index) {
        return Numbers.whole(argument(index))
                .orElseThrow(() -> new CommandException("ERR value is not an integer or out of range"));
    }

    /**
     * Returns an argument that must be an integer.
     *
     * @param least that is allowed
     * @param problem the error for any other argument
     * @throws CommandException if the argument is smaller or no integer
     */
    public long wholeFrom(long least, int index, String problem) {
        return Numbers.whole(argument(index)).stream()
                .filter(number -> number >= least)
                .findFirst()
                .orElseThrow(() -> new CommandException(problem));
    }

    /**
     * Returns a count whose sign has a meaning of its own, such as the direction of a search.
     *
     * @throws CommandException if it is not an integer, or the smallest one
     */
    public long signedCount(int index) {
        long count = whole(index);
        if (count == Long.MIN_VALUE) {
            throw new CommandException(
                    "ERR value is out of range, value must between " + -Long.MAX_VALUE + " and " + Long.MAX_VALUE);
        }
        return count;
    }

    /**
     * Returns an argument that must be an integer of 32 bits.
     *
     * @throws CommandException if it is not
     */
    public int wholeOf32Bits(int index) {
        long number = whole(index);
        if (number != (int) number) {
            throw new CommandException(
                    "ERR value is out of range, value must between " + Integer.MIN_VALUE + " and " + Integer.MAX_VALUE);
        }
        return (int) number;
    }

    /**
     * Returns an argument that must be a floating-point number.
     *
     * @throws CommandException if it is not
     */
    public double real(int index) {
        return Numbers.real(argument(index)).orElseThrow(() -> new CommandException("ERR value is not a valid float"));
    }

    /**
     * Returns an argument that says how many seconds a command waits; zero means forever.
     *
     * @throws CommandException if it is not a number, or negative
     */
    public Duration timeout(int index) {
        double millis = Numbers.real(argument(index))
                        .orElseThrow(() -> new CommandException("ERR timeout is not a float or out of range"))
                * 1000;
        // observed: 7.2 rounds up, so -0.0001 is zero.
        return timeoutOf((long) Math.ceil(millis));
    }

    /**
     * Returns an argument that says how many milliseconds a command waits; zero means forever.
     *
     * @throws CommandException if it is not an integer, or negative
     */
    public Duration timeoutMillis(int index) {
        long millis = Numbers.whole(argument(index))
                .orElseThrow(() -> new CommandException("ERR timeout is not an integer or out of range"));
        return timeoutOf(millis);
    }

    private Duration timeoutOf(long millis) {
        if (millis < 0) {
            throw new CommandException("ERR timeout is negative");
        }
        if (millis > Long.MAX_VALUE - nowMillis()) {
            throw new CommandException("ERR timeout is out of range");
        }
        Duration time = Duration.ofMillis(millis);
        return time.compareTo(LONGEST_WAIT) > 0 ? Duration.ZERO : time;
    }

    /**
     * Sets the commands that replicas and the append-only file get instead of the request. They must have the same result at any time, and on
     * any server. An empty list means that the request has changed nothing.
     */
    public void replaceEffects(List<List<Bytes>> commands) {
        effects = List.copyOf(commands);
    }

    /**
     * Returns the commands for replicas and the append-only file.
     *
     * @param hasChanged whether the command has changed a key. If not, the request itself is no effect
     */
    public List<List<Bytes>> effects(boolean hasChanged) {
        if (effects != null) {
            return effects;
        }
        return hasChanged ? List.of(request) : List.of();
    }

    /** Publishes an event after those that the command causes by its changes of keys. */
    public void addEvent(Bytes key, String name) {
        events = events.isEmpty() ? new ArrayList<>() : events;
        events.add(new Event(key, name));
    }

    List<Event> events() {
        return events;
    }

    /**
     * Lets the client take an element from the first key that has one, or wait for an element. When a key gets a value of the right type, the
     * client tries all keys again in their order, as in Redis 7.2. The other parameters are those of {@link #waitFor}.
     */
    public Reply waitForElement(
            Class<? extends Value> type, List<Bytes> on, Duration time, Function<Bytes, Optional<Reply>> attempt) {
        return first(on, attempt)
                .orElseGet(() -> waitFor(
                        on,
                        time,
                        changed -> keys.find(changed).filter(type::isInstance).flatMap(value -> first(on, attempt))));
    }

    private static Optional<Reply> first(List<Bytes> on, Function<Bytes, Optional<Reply>> attempt) {
        for (Bytes key : on) {
            Optional<Reply> present = attempt.apply(key);
            if (present.isPresent()) {
                return present;
            }
        }
        return Optional.empty();
    }

    /**
     * Lets the client wait until a key has a value for it. Does not wait in a transaction or a script.
     *
     * @param on the keys; a change of each key leads to another attempt
     * @param time zero means forever
     * @param attempt returns the reply if this key has a value now; empty to wait on. If it throws an exception, the client gets an error
     * @return the reply of the command
     */
    public Reply waitFor(List<Bytes> on, Duration time, Function<Bytes, Optional<Reply>> attempt) {
        if (effects == null) {
            replaceEffects(List.of());
        }
        wait = new Wait(List.copyOf(on), time, Reply.NULL_ARRAY, attempt);
        return Reply.NULL_ARRAY;
    }

    /**
     * Lets the client wait for something else than a key. In a transaction and in a script, it does not wait, and gets the reply that the
     * command returns.
     *
     * @param wait receives the action that sends the reply
     */
    public void answerLater(Consumer<Consumer<Reply>> wait) {
        later = wait;
    }

    /** Lets a long command go on beside the event loop. The server does nothing else until the work returns the reply. */
    public void goOnAside(Supplier<Reply> work) {
        rest = work;
    }

    /** {@return what {@link #goOnAside} has set} */
    public Optional<Supplier<Reply>> rest() {
        return Optional.ofNullable(rest);
    }

    /** {@return what {@link #answerLater} has set} */
    public Optional<Consumer<Consumer<Reply>>> later() {
        return Optional.ofNullable(later);
    }

    /** {@return for what the client waits; empty if the command has ended} */
    public Optional<Wait> waiting() {
        return Optional.ofNullable(wait);
    }

    /** {@return a list of bytes for {@link #replaceEffects}} */
    public static List<Bytes> command(Object... words) {
        List<Bytes> command = new ArrayList<>();
        for (Object word : words) {
            command.add(word instanceof Bytes bytes ? bytes : Bytes.of(String.valueOf(word)));
        }
        return command;
    }

    /** An event of a key, as {@code notify-keyspace-events} turns it on. */
    record Event(Bytes key, String name) {}

    /**
     * A command that waits for a value.
     *
     * @param time zero means forever
     */
    public record Wait(List<Bytes> keys, Duration time, Reply atTimeout, Function<Bytes, Optional<Reply>> attempt) {

        /** {@return the reply if this key, which has changed, has a value for the client; empty to wait on} */
        public Optional<Reply> tryAgain(Bytes key) {
            try {
                return attempt.apply(key);
            } catch (CommandException refusal) {
                return Optional.of(refusal.reply());
            }
        }
    }

    /** {@return the error for a subcommand with more arguments than it knows} */
    public CommandException wrongForm() {
        return new CommandException("ERR unknown subcommand or wrong number of arguments for '" + argument(1)
                + "'. Try " + argument(0).text().toUpperCase(Locale.ROOT) + " HELP.");
    }
}
