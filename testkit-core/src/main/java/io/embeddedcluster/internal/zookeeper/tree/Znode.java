package io.embeddedcluster.internal.zookeeper.tree;

import io.embeddedcluster.internal.zookeeper.wire.Acl;
import io.embeddedcluster.internal.zookeeper.wire.JuteReader;
import io.embeddedcluster.internal.zookeeper.wire.JuteWriter;
import io.embeddedcluster.internal.zookeeper.wire.Stat;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** One node of the tree. Only a {@link TreeTransaction} changes it. */
public final class Znode {

    /** observed: 3.9.6 keeps the names of children in a hash set with this initial capacity. */
    private static final int LISTED_CAPACITY = 8;

    final long czxid;
    final long ctime;
    final long ephemeralOwner;
    byte @Nullable [] data;
    List<Acl> acl;
    long mzxid;
    long mtime;
    long pzxid;
    int version;
    int aversion;

    /** The number of children ever created, up to the largest int. It gives the numbers of sequential children. */
    int childCreations;

    /** The part of the tree's digest for this znode. */
    long digest;

    /** The part of the tree's content for this znode, in bytes. */
    long contentBytes;

    /** Most znodes have no children and share this empty set. */
    private NavigableSet<String> children = Collections.emptyNavigableSet();

    /**
     * The children in the order in which clients see them, without the changes of an unfinished transaction. Null until there
     * is a child.
     */
    private @Nullable HashOrderedSet<String> listedChildren;

    Znode(byte @Nullable [] data, List<Acl> acl, long ephemeralOwner, long zxid, long timeMillis) {
        this.data = data;
        this.acl = acl;
        this.ephemeralOwner = ephemeralOwner;
        this.czxid = zxid;
        this.mzxid = zxid;
        this.pzxid = zxid;
        this.ctime = timeMillis;
        this.mtime = timeMillis;
    }

    /** {@return the data, which must not be modified; can be null} */
    public byte @Nullable [] data() {
        return data;
    }

    /** {@return the length of the data in bytes} */
    public int dataLength() {
        return data == null ? 0 : data.length;
    }

    /** {@return about the length of an ACL on the wire} */
    public static long bytesOf(List<Acl> acl) {
        long bytes = 0;
        for (Acl entry : acl) {
            bytes += 3 * Integer.BYTES + entry.scheme().length() + entry.id().length();
        }
        return bytes;
    }

    public List<Acl> acl() {
        return acl;
    }

    /** {@return the names of the children in alphabetical order; a view} */
    public NavigableSet<String> children() {
        return Collections.unmodifiableNavigableSet(children);
    }

    /** {@return the names of the children in the order in which ZooKeeper lists them; a copy} */
    public List<String> listedChildren() {
        return listedChildren == null ? List.of() : listedChildren.list();
    }

    /** Adds a child to the list that clients read. */
    void listChild(String name) {
        if (listedChildren == null) {
            listedChildren = new HashOrderedSet<>(LISTED_CAPACITY);
        }
        listedChildren.add(name);
    }

    /** Removes a child from the list that clients read. */
    void unlistChild(String name) {
        if (listedChildren != null) {
            listedChildren.remove(name);
        }
    }

    void addChild(String name) {
        if (children.isEmpty()) {
            children = new TreeSet<>();
        }
        children.add(name);
    }

    void removeChild(String name) {
        children.remove(name);
    }

    /** {@return the number of children ever created, up to the largest int} */
    public int childCreations() {
        return childCreations;
    }

    /** {@return the number of changes of the data} */
    public int version() {
        return version;
    }

    /** {@return the number of changes of the ACL} */
    public int aversion() {
        return aversion;
    }

    /** {@return the session of an ephemeral znode, or another value of {@link EphemeralOwner}} */
    public long ephemeralOwner() {
        return ephemeralOwner;
    }

    /** {@return when its data last changed, in milliseconds since 1970} */
    public long mtime() {
        return mtime;
    }

    /** {@return the transaction that last changed its data} */
    public long mzxid() {
        return mzxid;
    }

    /** {@return the transaction that last created or deleted a child} */
    public long pzxid() {
        return pzxid;
    }

    /** {@return the stat that clients see} */
    public Stat stat() {
        // Clients see the number of creations and deletions together. All created children that are missing were
        // deleted.
        int cversion = childCreations * 2 - children.size();
        // As in ZooKeeper, containers and TTL nodes look persistent.
        long owner = EphemeralOwner.isSession(ephemeralOwner) ? ephemeralOwner : EphemeralOwner.NONE;
        return new Stat(
                czxid, mzxid, ctime, mtime, version, cversion, aversion, owner, dataLength(), children.size(), pzxid);
    }

    /** {@return a checksum of path, data and stat, computed as in ZooKeeper} */
    long digestAt(String path) {
        CRC32 checksum = new CRC32();
        checksum.update(path.equals(ZnodePath.ROOT) ? new byte[0] : path.getBytes(StandardCharsets.UTF_8));
        if (data != null) {
            checksum.update(data);
        }
        ByteBuffer about = ByteBuffer.allocate(6 * Long.BYTES + 3 * Integer.BYTES);
        about.putLong(czxid).putLong(mzxid).putLong(pzxid).putLong(ctime).putLong(mtime);
        about.putInt(version).putInt(childCreations).putInt(aversion).putLong(ephemeralOwner);
        checksum.update(about.flip());
        return checksum.getValue();
    }

    void write(JuteWriter out) {
        out.writeLong(czxid).writeLong(ctime).writeLong(ephemeralOwner).writeBuffer(data);
        Acl.writeAll(acl, out);
        out.writeLong(mzxid)
                .writeLong(mtime)
                .writeLong(pzxid)
                .writeInt(version)
                .writeInt(aversion)
                .writeInt(childCreations)
                .writeInt(listedChildren == null ? 0 : listedChildren.highestSize());
    }

    static Znode read(JuteReader in) {
        long czxid = in.readLong("czxid");
        long ctime = in.readLong("ctime");
        long owner = in.readLong("ephemeralOwner");
        Znode node = new Znode(in.readBuffer("data"), List.copyOf(Acl.readAll(in)), owner, czxid, ctime);
        node.mzxid = in.readLong("mzxid");
        node.mtime = in.readLong("mtime");
        node.pzxid = in.readLong("pzxid");
        node.version = in.readInt("version");
        node.aversion = in.readInt("aversion");
        node.childCreations = in.readInt("childCreations");
        int highestChildCount = in.readInt("highestChildCount");
        node.listedChildren = highestChildCount == 0 ? null : new HashOrderedSet<>(LISTED_CAPACITY, highestChildCount);
        return node;
    }
}
