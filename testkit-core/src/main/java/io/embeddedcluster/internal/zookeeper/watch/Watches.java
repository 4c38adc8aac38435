package io.embeddedcluster.internal.zookeeper.watch;

import io.embeddedcluster.internal.zookeeper.tree.TreeChange;
import io.embeddedcluster.internal.zookeeper.tree.Znode;
import io.embeddedcluster.internal.zookeeper.tree.ZnodePath;
import io.embeddedcluster.internal.zookeeper.tree.ZnodeTree;
import io.embeddedcluster.internal.zookeeper.wire.SetWatchesRequest;
import io.embeddedcluster.internal.zookeeper.wire.WatchEvent;
import io.embeddedcluster.internal.zookeeper.wire.WatchEventType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * All watches of one server.
 *
 * @spec https://zookeeper.apache.org/doc/r3.9.4/zookeeperProgrammers.html#ch_zkWatches ZooKeeper Watches
 */
public final class Watches implements TreeChange.Listener {

    private final WatchTable data = new WatchTable();
    private final WatchTable children = new WatchTable();
    private final WatchLimit limit;

    /** Begins without watches. */
    public Watches(WatchLimit limit) {
        this.limit = limit;
    }

    /** Sets a watch of any type but {@code ANY}. Returns false if the heap has no room for it. */
    public boolean add(String path, Watcher watcher, WatchType type) {
        if (!watcher.isInternal()
                && !contains(path, watcher, type)
                && limit.refusesNew(heapBytes() + bytesOf(path, type))) {
            return false;
        }
        put(path, watcher, type);
        return true;
    }

    /** A recursive watch has no events about lists of children. */
    private void put(String path, Watcher watcher, WatchType type) {
        switch (type) {
            case CHILDREN -> children.add(path, watcher, WatchMode.ONE_SHOT);
            case DATA -> data.add(path, watcher, WatchMode.ONE_SHOT);
            case PERSISTENT -> {
                data.add(path, watcher, WatchMode.PERSISTENT);
                children.add(path, watcher, WatchMode.PERSISTENT);
            }
            case PERSISTENT_RECURSIVE -> data.add(path, watcher, WatchMode.RECURSIVE);
            case ANY -> throw new IllegalArgumentException("type: ANY (expected: the type of one watch)");
        }
    }

    private long heapBytes() {
        return data.heapBytes() + children.heapBytes();
    }

    private static long bytesOf(List<String> paths, WatchType type) {
        return paths.stream().mapToLong(path -> bytesOf(path, type)).sum();
    }

    private static long bytesOf(String path, WatchType type) {
        return (type == WatchType.PERSISTENT ? 2 : 1) * WatchLimit.bytesOf(path);
    }

    /** {@return whether the watcher has a watch of this type} */
    public boolean contains(String path, Watcher watcher, WatchType type) {
        return switch (type) {
            case CHILDREN -> children.contains(path, watcher, WatchMode.ONE_SHOT);
            case DATA -> data.contains(path, watcher, WatchMode.ONE_SHOT);
            case PERSISTENT -> data.contains(path, watcher, WatchMode.PERSISTENT);
            case PERSISTENT_RECURSIVE -> data.contains(path, watcher, WatchMode.RECURSIVE);
            case ANY -> children.contains(path, watcher, null) || data.contains(path, watcher, null);
        };
    }

    /** Removes the watches of this type. Returns false if there were none. */
    public boolean remove(String path, Watcher watcher, WatchType type) {
        return switch (type) {
            case CHILDREN -> children.remove(path, watcher, WatchMode.ONE_SHOT);
            case DATA -> data.remove(path, watcher, WatchMode.ONE_SHOT);
            case PERSISTENT -> removeBoth(path, watcher, WatchMode.PERSISTENT);
            case PERSISTENT_RECURSIVE -> data.remove(path, watcher, WatchMode.RECURSIVE);
            case ANY -> removeBoth(path, watcher, null);
        };
    }

    private boolean removeBoth(String path, Watcher watcher, @Nullable WatchMode mode) {
        boolean removedChildren = children.remove(path, watcher, mode);
        boolean removedData = data.remove(path, watcher, mode);
        return removedChildren || removedData;
    }

    /** Removes all watches of a connection. */
    public void removeAll(Watcher watcher) {
        data.removeAll(watcher);
        children.removeAll(watcher);
    }

    /** {@return the watches of a connection, sorted by path} */
    public List<Watch> of(Watcher watcher) {
        List<Watch> found = new ArrayList<>();
        data.of(watcher).forEach((path, modes) -> modes.forEach(mode -> found.add(new Watch(path, dataType(mode)))));
        children.of(watcher).forEach((path, modes) -> {
            // A persistent watch is in both tables.
            if (modes.contains(WatchMode.ONE_SHOT)) {
                found.add(new Watch(path, WatchType.CHILDREN));
            }
        });
        found.sort(Comparator.comparing(Watch::path).thenComparing(Watch::type));
        return found;
    }

    private static WatchType dataType(WatchMode mode) {
        return switch (mode) {
            case ONE_SHOT -> WatchType.DATA;
            case PERSISTENT -> WatchType.PERSISTENT;
            case RECURSIVE -> WatchType.PERSISTENT_RECURSIVE;
        };
    }

    /** {@return the number of watches} */
    public int size() {
        return data.size() + children.size();
    }

    /** {@return the sessions that watch the data of each znode; a copy} */
    public SortedMap<String, List<Long>> dataByPath() {
        return data.byPath();
    }

    /** {@return the znodes whose data each session watches; a copy} */
    public SortedMap<Long, List<String>> dataBySession() {
        return data.bySession();
    }

    @Override
    public void changed(TreeChange change) {
        String parent = ZnodePath.parentOf(change.path());
        switch (change.kind()) {
            case CREATED -> {
                data.trigger(event(WatchEventType.NODE_CREATED, change.path(), change), change.acl(), Set.of());
                children.trigger(childrenChanged(parent, change), change.parentAcl(), Set.of());
            }
            case DELETED -> {
                WatchEvent deleted = event(WatchEventType.NODE_DELETED, change.path(), change);
                Set<Watcher> notified = data.trigger(deleted, change.acl(), Set.of());
                children.trigger(deleted, change.acl(), notified);
                children.trigger(childrenChanged(parent, change), change.parentAcl(), Set.of());
            }
            case DATA_CHANGED ->
                data.trigger(event(WatchEventType.NODE_DATA_CHANGED, change.path(), change), change.acl(), Set.of());
        }
    }

    private static WatchEvent childrenChanged(String parent, TreeChange change) {
        return event(WatchEventType.NODE_CHILDREN_CHANGED, parent, change);
    }

    private static WatchEvent event(WatchEventType type, String path, TreeChange change) {
        return new WatchEvent(type, path, change.zxid());
    }

    /** {@return whether the heap has room for the watches that {@link #restore} would set} */
    public boolean canRestore(SetWatchesRequest request, Watcher watcher) {
        long bytes = bytesOf(request.data(), WatchType.DATA)
                + bytesOf(request.exist(), WatchType.DATA)
                + bytesOf(request.child(), WatchType.CHILDREN)
                + bytesOf(request.persistent(), WatchType.PERSISTENT)
                + bytesOf(request.recursive(), WatchType.PERSISTENT_RECURSIVE);
        return watcher.isInternal() || !limit.refusesRestored(heapBytes() + bytes);
    }

    /**
     * Sets the watches of a client that comes from another server. If a znode has changed since the last zxid that the client
     * has seen, the client gets the event at once instead of the watch. Persistent watches are always set.
     */
    public void restore(SetWatchesRequest request, ZnodeTree tree, Watcher watcher) {
        for (String path : request.data()) {
            Znode node = tree.find(path);
            if (node == null) {
                replay(WatchEventType.NODE_DELETED, path, null, watcher);
            } else if (node.mzxid() > request.relativeZxid()) {
                replay(WatchEventType.NODE_DATA_CHANGED, path, node, watcher);
            } else {
                put(path, watcher, WatchType.DATA);
            }
        }
        for (String path : request.exist()) {
            Znode node = tree.find(path);
            if (node != null) {
                replay(WatchEventType.NODE_CREATED, path, node, watcher);
            } else {
                put(path, watcher, WatchType.DATA);
            }
        }
        for (String path : request.child()) {
            Znode node = tree.find(path);
            if (node == null) {
                replay(WatchEventType.NODE_DELETED, path, null, watcher);
            } else if (node.pzxid() > request.relativeZxid()) {
                replay(WatchEventType.NODE_CHILDREN_CHANGED, path, node, watcher);
            } else {
                put(path, watcher, WatchType.CHILDREN);
            }
        }
        request.persistent().forEach(path -> put(path, watcher, WatchType.PERSISTENT));
        request.recursive().forEach(path -> put(path, watcher, WatchType.PERSISTENT_RECURSIVE));
    }

    /** These events have no zxid. A client without the READ permission gets no event, but its watch is removed too. */
    private static void replay(WatchEventType type, String path, @Nullable Znode node, Watcher watcher) {
        watcher.process(new WatchEvent(type, path, -1), node == null ? List.of() : node.acl());
    }
}
