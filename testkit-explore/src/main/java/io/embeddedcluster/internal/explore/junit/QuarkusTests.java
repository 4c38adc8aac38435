package io.embeddedcluster.internal.explore.junit;

import io.embeddedcluster.internal.source.TestCode;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Recognizes a {@code @QuarkusTest}. Quarkus loads such a class together with its application, keeps the application for all later classes, and cannot
 * start it twice. So the runs must wait for the last test, and Quarkus must load the class again for each run. This class does not link to Quarkus.
 */
final class QuarkusTests {
    /** The beginning of the names of the classes of Quarkus. */
    static final String PACKAGE = "io.quarkus.";

    private static final String ANNOTATION = PACKAGE + "test.junit.QuarkusTest";

    private QuarkusTests() {}

    /** {@return whether the test or class with this id of JUnit is such a test} */
    static boolean have(String testId) {
        return TestCode.classOf(testId).stream()
                .flatMap(test -> Stream.<Class<?>>iterate(test, Objects::nonNull, Class::getSuperclass))
                .flatMap(type -> Stream.of(type.getAnnotations()))
                .flatMap(direct -> Stream.concat(
                        Stream.of(direct), Stream.of(direct.annotationType().getAnnotations())))
                .anyMatch(annotation -> annotation.annotationType().getName().equals(ANNOTATION));
    }
}
