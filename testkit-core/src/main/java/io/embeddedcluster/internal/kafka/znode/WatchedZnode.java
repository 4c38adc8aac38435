package io.embeddedcluster.internal.kafka.znode;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * One znode that each broker watches and can change. A broker that is cut off from the quorum keeps the old content, and cannot change it.
 *
 * <p>Threading: the broker's event loop.
 *
 * @param <T> the elements of the list that the znode contains; a missing znode is an empty list
 */
public final class WatchedZnode<T> implements ZnodeStore.Listener {

    /**
     * The total size of the ACLs of a cluster, which is enough for about 7,500 ACLs. The reason is that one znode
     * stores all ACLs. The SCRAM credentials have their own znode with the same limit, and so do the quotas. A change
     * that would exceed the limit gets {@code POLICY_VIOLATION}.
     */
    @Limit("Kafka")
    private static final int MAX_BYTES = 1_000_000;

    /** An attempt fails only if another change succeeds at the same time. */
    private static final int ATTEMPTS = 1_000;

    private static final String EMPTY_ARRAY = "[]";

    private final Host host;
    private final ZnodeStore tree;
    private final String path;
    private final Format<T> format;
    private final Runnable whenRead;
    private List<T> content = List.of();

    /** The JSON array from which the content comes. */
    private String contentText = EMPTY_ARRAY;

    private boolean isLoaded;

    /**
     * Begins to watch as soon as the broker is connected to the quorum.
     *
     * @param whenRead runs each time that the content has been read
     */
    public WatchedZnode(Host host, ZnodeStore tree, String path, Format<T> format, Runnable whenRead) {
        this.host = host;
        this.tree = tree;
        this.path = path;
        this.format = format;
        this.whenRead = whenRead;
        tree.listen(this);
        if (tree.isConnected()) {
            connected(false);
        }
    }

    /** {@return the content that this broker knows} */
    public List<T> content() {
        return content;
    }

    /** {@return whether the content has been read} */
    public boolean isLoaded() {
        return isLoaded;
    }

    @Override
    public void connected(boolean isNewSession) {
        tree.watch(path);
        tree.sync();
        read(_ -> {});
    }

    @Override
    public void changed(String changedPath, boolean isDeleted) {
        if (changedPath.equals(path)) {
            read(_ -> {});
        }
    }

    /** Reads the content. The callback gets the znode; nothing if the connection is lost or the znode is malformed. */
    private void read(Consumer<Optional<StoredZnode>> callback) {
        tree.get(path, read -> {
            if (!read.isOk() && read.outcome() != ZnodeOutcome.NO_NODE) {
                callback.accept(Optional.empty());
                return;
            }
            try {
                take(read.isOk() ? read.value().text() : EMPTY_ARRAY);
            } catch (JsonParseException | IllegalStateException | IllegalArgumentException malformed) {
                host.journal().record("znode-malformed", "path=" + path + " " + malformed.getMessage());
                callback.accept(Optional.empty());
                return;
            }
            isLoaded = true;
            whenRead.run();
            callback.accept(Optional.of(read.isOk() ? read.value() : StoredZnode.ABSENT));
        });
    }

    /** Most changes only add elements at the end, so this method does not parse the known elements again. */
    private void take(String text) {
        int end = contentText.length() - 1;
        if (contentText.endsWith("}]") && text.startsWith(",{", end) && text.regionMatches(0, contentText, 0, end)) {
            content = parse(content, "[" + text.substring(end + 1));
        } else if (!text.equals(contentText)) {
            content = parse(List.of(), text);
        }
        contentText = text;
    }

    private List<T> parse(List<T> first, String text) {
        List<T> elements = new ArrayList<>(first);
        for (JsonElement each : JsonParser.parseString(text).getAsJsonArray()) {
            elements.add(format.read(name -> field(each.getAsJsonObject(), name)));
        }
        return List.copyOf(elements);
    }

    private static String field(JsonObject object, String name) {
        JsonElement value = object.get(name);
        if (value == null || !value.isJsonPrimitive()) {
            throw new JsonParseException("no value for " + name);
        }
        return value.getAsString();
    }

    /**
     * Changes the newest content. If another broker changes it at the same time, the change starts again.
     *
     * @param change returns the next content; may be called several times
     * @param callback gets the result once, and the content before the change. After a success, {@link #content} has the change
     */
    public void change(UnaryOperator<List<T>> change, BiConsumer<ApiError, List<T>> callback) {
        attempt(change, ATTEMPTS, callback);
    }

    private void attempt(UnaryOperator<List<T>> change, int attemptsLeft, BiConsumer<ApiError, List<T>> callback) {
        if (tree.isConnected()) {
            tree.sync(); // without it, an old version could show that there is nothing to change
        }
        read(znode -> {
            List<T> before = content;
            BiConsumer<ErrorCode, String> refuse =
                    (error, reason) -> callback.accept(new ApiError(error, path + " " + reason), before);
            if (znode.isEmpty()) {
                refuse.accept(ErrorCode.REQUEST_TIMED_OUT, "cannot be read now");
                return;
            }
            List<T> next = List.copyOf(change.apply(before));
            String text = changedText(next);
            if (next.equals(before)) {
                callback.accept(ApiError.NONE, before);
            } else if (StoredZnode.bytes(text).length > MAX_BYTES) {
                refuse.accept(
                        ErrorCode.POLICY_VIOLATION,
                        "cannot hold " + next.size() + " entries (expected: at most " + MAX_BYTES + " bytes)");
            } else {
                tree.write(List.of(replacement(znode.get(), text)), written -> {
                    boolean isOvertaken = written.outcome() == ZnodeOutcome.BAD_VERSION
                            || written.outcome() == ZnodeOutcome.NODE_EXISTS;
                    if (written.isOk()) {
                        content = next; // ZooKeeper answers in order, so no read has returned a newer version yet
                        contentText = text;
                        callback.accept(ApiError.NONE, before);
                    } else if (isOvertaken && attemptsLeft > 1) {
                        attempt(change, attemptsLeft - 1, callback);
                    } else {
                        refuse.accept(ErrorCode.REQUEST_TIMED_OUT, "cannot be written now: " + written.outcome());
                    }
                });
            }
        });
    }

    /** Returns the JSON array of the next content. It keeps the text of the known elements if the change only adds elements at the end. */
    private String changedText(List<T> next) {
        if (contentText.endsWith("}]")
                && next.size() > content.size()
                && next.subList(0, content.size()).equals(content)) {
            return contentText.substring(0, contentText.length() - 1) + ","
                    + text(next.subList(content.size(), next.size())).substring(1);
        }
        return text(next);
    }

    private String text(List<T> elements) {
        JsonArray all = new JsonArray();
        for (T element : elements) {
            JsonObject fields = new JsonObject();
            format.write(element, fields::addProperty);
            all.add(fields);
        }
        return all.toString();
    }

    private ZnodeChange replacement(StoredZnode present, String text) {
        return present.equals(StoredZnode.ABSENT)
                ? ZnodeChange.create(path, text)
                : ZnodeChange.put(path, text, present.version());
    }

    /**
     * Translates between an element and its named fields. The znode contains a JSON array with one object for each element.
     *
     * @param <T> the element
     */
    public interface Format<T> {

        /** Passes the name and the value of each field to the consumer. */
        void write(T element, BiConsumer<String, String> fields);

        /**
         * Makes an element.
         *
         * @param fields returns the value of the field with this name
         * @throws IllegalArgumentException if a value is not allowed
         */
        T read(UnaryOperator<String> fields);
    }
}
