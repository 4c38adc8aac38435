package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.dropin.internal.image.RedisDirectives.Directive;
import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The file in which a node of a Redis Cluster keeps its state. A test copies it into the container, so that the only node has its slots from the start. */
final class RedisNodesFile {
    private static final Pattern OF_ONE_MASTER = Pattern.compile(
            "\\s*\\w{40} \\S+ myself,master - \\d+ \\d+ \\d+ connected((?: \\d{1,5}(?:-\\d{1,5})?)*+) *(\\r?\\nvars .*)?\\s*");

    private RedisNodesFile() {}

    // Reference drop-in#redis: `--cluster-enabled yes` | You get a Redis Cluster of one node that has no slots yet. Add
    // slots with `CLUSTER ADDSLOTS`, or copy a `nodes.conf` with one master to the path of `cluster-config-file`. The
    // testkit reads only the slots from this file
    /** {@return the slots in the file; empty without a file} */
    static List<String> takeSlots(Recipe recipe, List<Directive> directives) {
        String name = last(directives, "cluster-config-file").orElse("nodes.conf");
        String path = within(within("/data", last(directives, "dir").orElse(".")), name);
        if (recipe.paths(Pattern.quote(path)).isEmpty()) {
            return List.of();
        }
        String text = recipe.takeFile(path);
        Matcher node = OF_ONE_MASTER.matcher(text);
        if (text.isEmpty()) {
            return List.of();
        } else if (!node.matches()) {
            throw new RefusedPartException(
                    "the file " + path + " (expected: the line of one master with its slots)", List.of(path));
        }
        recipe.tolerate(List.of("the id, the address and the epochs in " + path));
        return Stream.of(node.group(1).split(" ", -1))
                .skip(1)
                .flatMapToInt(range -> IntStream.rangeClosed(
                        Integer.parseInt(range.replaceFirst("-.*", "")),
                        Integer.parseInt(range.replaceFirst(".*-", ""))))
                .mapToObj(Integer::toString)
                .toList();
    }

    private static Optional<String> last(List<Directive> directives, String name) {
        return directives.stream()
                .filter(directive -> directive.name().equals(name))
                .map(Directive::value)
                .reduce((earlier, later) -> later);
    }

    private static String within(String folder, String path) {
        return (path.startsWith("/") ? path : folder + "/" + path).replaceAll("(/\\.?)+(?=/|$)", "");
    }
}
