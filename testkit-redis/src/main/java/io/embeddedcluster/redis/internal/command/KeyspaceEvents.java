package io.embeddedcluster.redis.internal.command;

import io.embeddedcluster.redis.internal.data.Keyspace;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Publishes the changes of keys to subscribers, if the setting {@code notify-keyspace-events} asks for them. */
public final class KeyspaceEvents {

    static final String SETTING = "notify-keyspace-events";

    private final Settings.Current wantedEvents;
    private final List<Keyspace> databases;
    private final Subscriptions subscriptions;
    private final Set<Change> changes = new LinkedHashSet<>();

    /** Makes the events of one server. */
    public KeyspaceEvents(Settings settings, List<Keyspace> databases, Subscriptions subscriptions) {
        this.wantedEvents = settings.current(SETTING);
        this.databases = databases;
        this.subscriptions = subscriptions;
    }

    /** The present command has changed a key. */
    public void changed(int database, Bytes key) {
        if (!wantedEvents.text().isEmpty()) {
            changes.add(new Change(database, key));
        }
    }

    /** Publishes the changes of a command that has ended. */
    public void publish(String command, Call call) {
        if (changes.isEmpty() && call.events().isEmpty()) {
            return;
        }
        List<Change> ended = new ArrayList<>(changes);
        changes.clear();
        // observed: the first key has its event first, but not if a command moves an element between lists.
        boolean isLast = EventNames.isListMove(command);
        ended.sort(Comparator.comparing(change -> isSource(change, call) == isLast));
        for (Change change : ended) {
            // observed: SET stores a key whose time is over. The key expires later, so this lookup must not delete it.
            boolean exists =
                    databases.get(change.database).missing(List.of(change.key)).isEmpty();
            EventNames.of(command, call, isSource(change, call), exists)
                    .forEach(event -> publish(change.database, change.key, event));
        }
        call.events().forEach(event -> publish(call.client().database(), event.key(), event.name()));
    }

    private static boolean isSource(Change change, Call call) {
        return call.count() > 1
                && change.key.equals(call.argument(1))
                && change.database == call.client().database();
    }

    /** Publishes one event at once, such as {@code expired}. */
    public void publish(int database, Bytes key, String event) {
        String wanted = wantedEvents.text();
        if (wanted.isEmpty()) {
            return;
        }
        char type = EventNames.type(event);
        boolean isWanted = wanted.indexOf(type) >= 0 || (wanted.indexOf('A') >= 0 && EventTypes.ALL.indexOf(type) >= 0);
        if (isWanted && wanted.indexOf('K') >= 0) {
            subscriptions.publish(Bytes.of("__keyspace@" + database + "__:").followedBy(key), Bytes.of(event));
        }
        if (isWanted && wanted.indexOf('E') >= 0) {
            subscriptions.publish(Bytes.of("__keyevent@" + database + "__:" + event), key);
        }
    }

    private record Change(int database, Bytes key) {}
}
