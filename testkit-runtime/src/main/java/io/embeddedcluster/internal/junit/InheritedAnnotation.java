package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.source.ClassFile;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The annotation of a system at one place, with the attributes that it inherits from the annotations that it hides. The nearest annotation that has
 * written an attribute decides. Lists are joined, and the nearest entry for a name or key wins. An empty list inherits nothing.
 */
public final class InheritedAnnotation<A extends Annotation> {

    private final Class<A> type;
    private final AnnotatedElement place;

    /** The nearest first. */
    private final List<Source> sources;

    private InheritedAnnotation(Class<A> type, AnnotatedElement place, List<Source> sources) {
        this.type = type;
        this.place = place;
        this.sources = sources;
    }

    /**
     * Returns the annotation of the first place; empty if this place lacks the annotation.
     *
     * @param places a method or class, and then the classes around it
     */
    public static <A extends Annotation> Optional<InheritedAnnotation<A>> find(
            Class<A> type, List<? extends AnnotatedElement> places) {
        return places.isEmpty() || !AnnotationSupport.isAnnotated(places.get(0), type)
                ? Optional.empty()
                : Optional.of(new InheritedAnnotation<>(
                        type, places.get(0), sources(type, places).toList()));
    }

    /** As {@link #find}, among the repeated annotations that describe one cluster. The annotations of other clusters do not count. */
    public static <A extends Annotation> Optional<InheritedAnnotation<A>> findOne(
            Class<A> type, List<? extends AnnotatedElement> places, Predicate<A> isOfCluster) {
        return places.isEmpty()
                        || sources(type, places.subList(0, 1), isOfCluster)
                                .findAny()
                                .isEmpty()
                ? Optional.empty()
                : Optional.of(new InheritedAnnotation<>(
                        type, places.get(0), sources(type, places, isOfCluster).toList()));
    }

    /** {@return the annotations that apply to some places, by the class, method or annotation on which they stand; the nearest first} */
    public static <A extends Annotation> Map<AnnotatedElement, List<A>> all(
            Class<A> type, List<? extends AnnotatedElement> places) {
        return sources(type, places)
                .collect(Collectors.groupingBy(
                        Source::element,
                        LinkedHashMap::new,
                        Collectors.mapping(source -> type.cast(source.annotation()), Collectors.toList())));
    }

    /** As {@link #findOne}, for one entry of a list that another annotation of the first place contains. */
    public static <A extends Annotation> InheritedAnnotation<A> ofEntry(
            Class<A> type,
            A entry,
            int index,
            Class<? extends Annotation> list,
            List<AnnotatedElement> places,
            Predicate<A> isOfCluster) {
        Source own = new Source(sources(list, places).findFirst().orElseThrow().element(), entry, index);
        return new InheritedAnnotation<>(
                type,
                places.get(0),
                Stream.concat(Stream.of(own), sources(type, places, isOfCluster))
                        .toList());
    }

    private static <A extends Annotation> Stream<Source> sources(
            Class<A> type, List<? extends AnnotatedElement> places, Predicate<A> isOfCluster) {
        return sources(type, places).filter(source -> isOfCluster.test(type.cast(source.annotation())));
    }

    private static Stream<Source> sources(Class<? extends Annotation> type, List<? extends AnnotatedElement> places) {
        Set<AnnotatedElement> all = new LinkedHashSet<>();
        places.forEach(place -> collect(place, all));
        return all.stream().flatMap(element -> {
            Annotation[] own = element.getDeclaredAnnotationsByType(type);
            return IntStream.range(0, own.length).mapToObj(index -> new Source(element, own[index], index));
        });
    }

    /** The order is JUnit's: the place, its annotations, its interfaces, and its superclass. */
    private static void collect(AnnotatedElement place, Set<AnnotatedElement> all) {
        if (all.add(place)) {
            Stream.of(place.getDeclaredAnnotations()).forEach(other -> collect(other.annotationType(), all));
            if (place instanceof Class<?> type) {
                Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
                        .forEach(parent -> collect(parent, all));
            }
        }
    }

    /**
     * Returns an annotation with all attributes.
     *
     * @throws ExtensionConfigurationException if a class file cannot be read
     */
    public A value() {
        if (sources.size() == 1) {
            return type.cast(sources.get(0).annotation());
        }
        List<Written> all = sources.stream().map(this::read).toList();
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> method.getDeclaringClass() == type
                        ? valueOf(method, all)
                        : method.invoke(all.get(0).annotation(), arguments)));
    }

    private Written read(Source source) {
        try {
            Set<String> names = new HashSet<>(
                    ClassFile.writtenAttributes(source.element(), type).get(source.index()));
            if (place instanceof Method) {
                names.add("lifetime"); // The annotation of a method asks for a separate cluster.
            }
            return new Written(source.annotation(), names);
        } catch (IOException e) {
            throw new ExtensionConfigurationException(
                    this + ": " + e.getMessage() + " (expected: a class file, or only one annotation)", e);
        }
    }

    private static Object valueOf(Method attribute, List<Written> all) {
        List<Object> values = all.stream()
                .filter(written -> written.names().contains(attribute.getName()))
                .map(written -> valueOf(attribute, written.annotation()))
                .toList();
        if (values.isEmpty()) {
            return attribute.getDefaultValue();
        }
        return attribute.getReturnType().isArray() ? join(attribute.getReturnType(), values) : values.get(0);
    }

    private static Object valueOf(Method attribute, Annotation annotation) {
        return Objects.requireNonNull(ReflectionSupport.invokeMethod(attribute, annotation));
    }

    private static Object[] join(Class<?> arrayType, List<Object> lists) {
        List<Object> joined = new ArrayList<>();
        lists.stream()
                .map(Object[].class::cast)
                .takeWhile(list -> list.length > 0)
                .forEach(list -> {
                    List<Object> taken =
                            joined.stream().map(InheritedAnnotation::keyOf).toList();
                    Stream.of(list)
                            .filter(entry -> !taken.contains(keyOf(entry)))
                            .forEach(joined::add);
                });
        return joined.toArray((Object[]) Array.newInstance(arrayType.getComponentType(), 0));
    }

    /** {@return the name of a topic, queue or user, the key of a config, or the entry itself} */
    private static Object keyOf(Object entry) {
        if (entry instanceof Annotation named) {
            return valueOf(
                    ReflectionSupport.findMethod(named.annotationType(), "name").orElseThrow(), named);
        }
        return entry instanceof String text ? text.split("=", 2)[0].strip() : entry;
    }

    /** Names the place, and the sources of inherited attributes. */
    @Override
    public String toString() {
        List<String> hidden = sources.stream()
                .skip(1)
                .map(source -> source.element().toString())
                .toList();
        return "@" + type.getSimpleName() + " on " + place
                + (hidden.isEmpty() ? "" : ", which inherits from " + String.join(" and ", hidden));
    }

    /**
     * An annotation, and the class, method or other annotation on which it stands.
     *
     * @param index its position among the annotations of its type at this element
     */
    private record Source(AnnotatedElement element, Annotation annotation, int index) {}

    private record Written(Annotation annotation, Set<String> names) {}
}
