package io.embeddedcluster.world.junit;

import io.embeddedcluster.internal.bridge.JunitExplorer;
import io.embeddedcluster.internal.junit.FaultTemplate;
import io.embeddedcluster.internal.junit.TestAnnotations;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs an {@link ExploreTest}. */
final class ExploreTestProvider implements FaultTemplate {

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        TestAnnotations.requireOne(context.getRequiredTestMethod());
        return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        ExploreTest explore = AnnotationSupport.findAnnotation(context.getRequiredTestMethod(), ExploreTest.class)
                .orElseThrow();
        return JunitExplorer.get()
                .invocations(
                        context,
                        new JunitExplorer.Attributes(
                                explore.seconds(), explore.seed(), List.of(explore.except()), List.of(explore.also())));
    }
}
