package io.embeddedcluster.internal.explore.run.hook;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A place in the code of a library that an exploration knows by its name. Another version of the library can lack it.
 *
 * @param type the full name of the class
 * @param part of the class, as a summary names it; empty for the class itself
 * @param loss what the testkit cannot do without the hook, as the end of a sentence that begins with "the testkit"
 * @param fits whether the class has the part
 */
public record Hook(String type, String part, String loss, Predicate<Class<?>> fits) {

    /** How a hook relates to a class path. */
    public enum Fit {
        FITS,
        MISFITS,
        /** The class path lacks the library, or a class that the hooked class needs. */
        ABSENT
    }

    /**
     * Returns the hook in all overloads of a method. The agent needs code in the class itself, so an inherited method does not fit.
     *
     * @param method with the full name of its class
     */
    public static Hook in(String method, String loss) {
        int dot = method.lastIndexOf('.');
        String name = method.substring(dot + 1);
        return new Hook(
                method.substring(0, dot),
                name,
                loss,
                type -> overloads(type, name).findAny().isPresent());
    }

    static Stream<Method> overloads(Class<?> type, String name) {
        return Stream.of(type.getDeclaredMethods())
                .filter(method -> method.getName().equals(name) && !method.isSynthetic())
                .filter(method ->
                        (method.getModifiers() & (Modifier.STATIC | Modifier.ABSTRACT | Modifier.NATIVE)) == 0);
    }

    // Reference operating-systems#newer-jdks-and-libraries: `The hook in … does not fit this version of kafka-clients,
    // so the testkit …` | One feature of the testkit does not work with this version, and the message names the
    // feature. For example, the testkit must guess whether your test or your application has sent a request. Or it
    // cannot give a waiting test more time, or cannot empty the local stores of Kafka Streams between runs.
    /** {@return one sentence for each library and loss whose hooks do not fit} */
    public static List<String> misfits(Collection<Hook> hooks, ClassLoader classPath) {
        return hooks.stream()
                .filter(hook -> hook.fit(classPath) == Fit.MISFITS)
                .collect(Collectors.groupingBy(
                        hook -> HookedLibrary.of(hook.type).name() + ", so the testkit " + hook.loss,
                        TreeMap::new,
                        Collectors.mapping(Hook::name, Collectors.toCollection(TreeSet::new))))
                .entrySet()
                .stream()
                .map(same -> "The hook in " + listed(same.getValue())
                        + " does not fit this version of " + same.getKey()
                        + " (expected: a newer testkit, or another version of the library).")
                .toList();
    }

    /** The getters of a missing method need no mention. */
    private static String listed(Set<String> names) {
        return names.stream()
                .filter(name -> names.stream().noneMatch(other -> name.startsWith(other + " ")))
                .collect(Collectors.joining(" and in "));
    }

    /** {@return the class with its part} */
    public String name() {
        return part.isEmpty() ? type : type + "." + part;
    }

    // Reference operating-systems#newer-jdks-and-libraries: The testkit checks only that the classes, methods and
    // getters which it hooks still exist. If a new version of a library keeps such a method but no longer calls it, you
    // get no warning.
    /** {@return whether the hook fits} It loads the class, but does not initialize it. */
    public Fit fit(ClassLoader classPath) {
        HookedLibrary library = HookedLibrary.of(type);
        if (!library.isOn(classPath)) {
            return Fit.ABSENT;
        }
        try {
            return fits.test(Class.forName(type, false, classPath)) ? Fit.FITS : Fit.MISFITS;
        } catch (ClassNotFoundException missing) {
            return library.mayLack(type) ? Fit.FITS : Fit.MISFITS;
        } catch (LinkageError lacksDependency) {
            return Fit.ABSENT;
        }
    }
}
