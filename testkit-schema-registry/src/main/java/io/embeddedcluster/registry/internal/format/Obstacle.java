package io.embeddedcluster.registry.internal.format;

import java.util.List;

/** A reason why a reader cannot read all data of a writer. A comparison discards most obstacles, so an obstacle writes its text only on demand. */
@FunctionalInterface
public interface Obstacle {

    /** {@return the path from the compared schemas to the difference, and then the difference} */
    String text();

    /** {@return the obstacles of a part, as obstacles of the schema that has the part at this path} */
    static List<Obstacle> below(String path, List<Obstacle> ofPart) {
        return ofPart.stream()
                .<Obstacle>map(obstacle -> () -> path + obstacle.text())
                .toList();
    }
}
