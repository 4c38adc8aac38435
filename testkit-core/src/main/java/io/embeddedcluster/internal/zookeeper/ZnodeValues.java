package io.embeddedcluster.internal.zookeeper;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.StoredValues;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.internal.text.Secrets;
import io.embeddedcluster.internal.zookeeper.tree.EphemeralOwner;
import io.embeddedcluster.internal.zookeeper.tree.Znode;
import io.embeddedcluster.internal.zookeeper.tree.ZnodePath;
import io.embeddedcluster.internal.zookeeper.tree.ZnodeTree;
import java.nio.ByteBuffer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns the persistent znodes of a tree into texts. It leaves out ZooKeeper's own znodes. Threading: the event loop of the node. */
final class ZnodeValues {

    private static final Pattern NUMBER = Pattern.compile("\\d{10}(?=/|$)");

    private ZnodeValues() {}

    static StoredValues of(ZnodeTree tree, Predicate<String> isLeftOut) {
        StoredValues values = new StoredValues();
        tree.walk(ZnodePath.ROOT, (path, znode) -> {
            boolean isOwn = path.equals(ZnodePath.ROOT) || (path + "/").startsWith(ZnodeTree.ZOOKEEPER + "/");
            if (!isOwn && znode.ephemeralOwner() == EphemeralOwner.NONE && !isLeftOut.test(path)) {
                values.add(
                        new Place(Place.Kind.ZNODE, withoutNumbers(tree, path)),
                        Stream.of(znode).map(each -> Secrets.labelled(path, text(each))));
            }
        });
        return values;
    }

    /** A znode does not store that it is sequential. It counts as sequential if the counter of its parent has passed its number. */
    private static String withoutNumbers(ZnodeTree tree, String path) {
        return NUMBER.matcher(path).replaceAll(number -> {
            Znode parent = tree.find(ZnodePath.parentOf(path.substring(0, number.end())));
            return parent != null && Long.parseLong(number.group()) < parent.childCreations() ? "#" : number.group();
        });
    }

    private static String text(Znode znode) {
        byte[] data = znode.data();
        return data == null ? "" : RecordText.whole(ByteBuffer.wrap(data));
    }
}
