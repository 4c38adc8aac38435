package io.embeddedcluster.librarybugs;

import java.util.List;
import java.util.stream.IntStream;

/** The input of the applications. */
final class Orders {

    static final List<String> ALL =
            IntStream.rangeClosed(1, 10).mapToObj(number -> "order-" + number).toList();

    private Orders() {}
}
