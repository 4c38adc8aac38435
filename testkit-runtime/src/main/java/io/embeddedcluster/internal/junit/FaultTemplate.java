package io.embeddedcluster.internal.junit;

import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/** A test template of the testkit that chooses the faults of its runs. The switch leaves its tests alone. */
public interface FaultTemplate extends TestTemplateInvocationContextProvider {

    /** {@return whether such a template runs a test method} */
    static boolean runs(Method test) {
        return AnnotationSupport.findRepeatableAnnotations(test, ExtendWith.class).stream()
                .flatMap(extensions -> Stream.of(extensions.value()))
                .anyMatch(FaultTemplate.class::isAssignableFrom);
    }
}
