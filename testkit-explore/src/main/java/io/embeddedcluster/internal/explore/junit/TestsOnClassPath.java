package io.embeddedcluster.internal.explore.junit;

import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Looks for the test that a line of the accepted finds names. It initializes no class.
 *
 * @param neighbour any test of the project
 */
record TestsOnClassPath(Class<?> neighbour) {

    /** {@return whether a test with this name cannot exist} The name can have stars. */
    boolean lacks(String test) {
        String[] parts = test.split("#", 2);
        if (parts[0].contains("*")) {
            return false;
        }
        try {
            Class<?> type = Class.forName(parts[0], false, neighbour.getClassLoader());
            return parts.length < 2 || (!parts[1].contains("*") && !hasMethod(type, parts[1].split("\\[", 2)[0]));
        } catch (ClassNotFoundException | NoClassDefFoundError missing) {
            // A file system that ignores case causes the error for a name with a wrong capital.
            return true;
        }
    }

    private static boolean hasMethod(Class<?> type, String name) {
        return !ReflectionSupport.findMethods(
                        type, method -> method.getName().equals(name), HierarchyTraversalMode.TOP_DOWN)
                .isEmpty();
    }
}
