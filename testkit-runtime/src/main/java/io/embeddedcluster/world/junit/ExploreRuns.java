package io.embeddedcluster.world.junit;

import io.embeddedcluster.internal.junit.ExploreTemplate;
import java.lang.reflect.Method;
import java.util.List;
import java.util.jar.Attributes;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs an {@link ExploreTest}. */
final class ExploreRuns extends ExploreTemplate {

    @Override
    protected Attributes attributes(Method test) {
        ExploreTest explore =
                AnnotationSupport.findAnnotation(test, ExploreTest.class).orElseThrow();
        return new Attributes(explore.seconds(), explore.seed(), List.of(explore.except()), List.of(explore.also()));
    }
}
