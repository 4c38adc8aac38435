package io.embeddedcluster.internal.agent;

import java.util.HashSet;
import java.util.Set;

/** The methods that have one kind of hook, each with the full name of its class. Threading: any thread. */
final class WatchedMethods {

    private volatile Set<String> methods = Set.of();

    /** {@return the names of the classes that need a new hook} */
    synchronized Set<String> add(Set<String> wanted) {
        Set<String> all = new HashSet<>(methods);
        Set<String> classes = new HashSet<>();
        for (String method : wanted) {
            if (all.add(method)) {
                classes.add(classOf(method));
            }
        }
        methods = all;
        return classes;
    }

    boolean have(String method) {
        return methods.contains(method);
    }

    /** @param type the internal name of a class */
    boolean concern(String type) {
        String name = type.replace('/', '.');
        for (String method : methods) {
            if (method.startsWith(name) && classOf(method).equals(name)) {
                return true;
            }
        }
        return false;
    }

    private static String classOf(String method) {
        return method.substring(0, method.lastIndexOf('.'));
    }
}
