package io.embeddedcluster.internal.source;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Reads the class files of a test, and of all classes of the test sources that these files name. */
final class ClassFiles {
    private static final int MOST_CLASSES = 500;

    private ClassFiles() {}

    /** {@return the names of the test and of all classes that the files name} */
    static Set<String> namesIn(Class<?> test, TestCode code) {
        List<Class<?>> classes = new ArrayList<>(List.of(test));
        Set<String> all = new LinkedHashSet<>(List.of(test.getName()));
        try {
            for (int index = 0; index < classes.size() && index < MOST_CLASSES; index++) {
                Set<String> names = ClassFile.of(classes.get(index)).classNames();
                all.addAll(names);
                names.stream()
                        .filter(code::isOfTestSources)
                        .flatMap(name -> code.load(name).stream())
                        .filter(type -> !classes.contains(type))
                        .forEach(classes::add);
            }
        } catch (IOException unreadable) {
            // The earlier files still count.
        }
        return all;
    }
}
