package io.embeddedcluster.published;

import java.lang.annotation.Target;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The properties of a public type on which the compiler and the linker depend. A later version may offer more, but must not demand
 * more.
 *
 * @param offers the kind of type, supertypes, and members that a program can use, inherited ones too
 * @param demands what a program has to write if it implements the interface or uses the annotation
 */
record TypeShape(SortedSet<String> offers, SortedSet<String> demands) {

    private static final String OURS = "io.embeddedcluster.";

    /** Programs do not use internal types, even if a public class must show them, such as a service that the extension loads. */
    private static final Pattern INTERNAL = Pattern.compile("\\binternal\\.");

    private static final Set<String> OF_EVERY_OBJECT = Set.of("equals", "hashCode", "toString");

    /** Modifiers that do not matter to a program that uses the member, and names of packages that are not needed to identify a type. */
    private static final String IGNORED =
            "\\b(public|abstract|default|final|synchronized|volatile|sealed|non-sealed) |\\b(java\\.lang|io\\.embeddedcluster)\\.(?=\\w)";

    static TypeShape of(Class<?> type) {
        TypeShape shape = new TypeShape(new TreeSet<>(), new TreeSet<>());
        String kind = type.toGenericString().replace("static ", "").replace(type.getName(), "type");
        shape.offers.add(text(kind));
        List<String> constructors = Stream.of(type.getDeclaredConstructors())
                .filter(TypeShape::isVisible)
                .map(TypeShape::text)
                .toList();
        shape.offers.addAll(constructors);
        boolean isOpen = !type.isSealed() && !Modifier.isFinal(type.getModifiers());
        if (isOpen && (type.isInterface() || !constructors.isEmpty())) {
            shape.offers.add("can be extended");
        }
        if (type.isAnnotationPresent(Target.class)) {
            Arrays.stream(type.getAnnotation(Target.class).value())
                    .forEach(place -> shape.offers.add("stands on " + place));
        }
        shape.addMembers(type);
        if (type.isInterface()) {
            Stream.of(type.isAnnotation() ? type.getDeclaredMethods() : type.getMethods())
                    .filter(method -> Modifier.isAbstract(method.getModifiers()) && method.getDefaultValue() == null)
                    .forEach(method -> shape.demands.add(text(method)));
        }
        return shape;
    }

    /** Adds the members of a type of the testkit. For any other supertype, the name is enough. */
    private void addMembers(Class<?> type) {
        Stream.<Member[]>of(type.getDeclaredFields(), type.getDeclaredMethods())
                .flatMap(Arrays::stream)
                .filter(TypeShape::isVisible)
                .forEach(member -> offers.add(text(member)));
        Stream.concat(Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
                .forEach(supertype -> {
                    Class<?> raw = raw(supertype);
                    if (Modifier.isPublic(raw.getModifiers()) && raw != Object.class) {
                        offers.add("is " + text(supertype.getTypeName()));
                    }
                    if (raw.getName().startsWith(OURS)) {
                        addMembers(raw);
                    } else if (!raw.isInterface()) {
                        Stream.<Class<?>>iterate(raw, above -> above != Object.class, Class::getSuperclass)
                                .filter(Throwable.class::isAssignableFrom)
                                .forEach(above -> offers.add("is " + text(above.getName())));
                    }
                });
    }

    private static Class<?> raw(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }

    private static boolean isVisible(Member member) {
        return (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
                && !OF_EVERY_OBJECT.contains(member.getName());
    }

    private static String text(Member member) {
        String text = member instanceof Executable executable
                ? executable.toGenericString()
                : ((Field) member).toGenericString();
        return text(text.replace(member.getDeclaringClass().getTypeName() + "." + member.getName(), member.getName()));
    }

    private static String text(String text) {
        return text.replaceAll(IGNORED, "");
    }

    /** {@return the offers that the later shape lacks, and the demands that only the later shape has; empty if programs still work} */
    List<String> brokenBy(TypeShape later) {
        List<String> broken = new ArrayList<>();
        offers.stream()
                .filter(line ->
                        !later.offers.contains(line) && !INTERNAL.matcher(line).find())
                .forEach(line -> broken.add("missing: " + line));
        later.demands.stream()
                .filter(line -> !demands.contains(line))
                .forEach(line -> broken.add("new, and without a default: " + line));
        return broken;
    }
}
