package io.embeddedcluster.world.junit;

import io.embeddedcluster.internal.junit.chaos.ChaosSettings;
import io.embeddedcluster.internal.junit.chaos.ChaosTemplate;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs a {@link ChaosTest}. */
final class ChaosTestProvider extends ChaosTemplate {

    @Override
    protected ChaosSettings settings(Method test) {
        ChaosTest chaos =
                AnnotationSupport.findAnnotation(test, ChaosTest.class).orElseThrow();
        return new ChaosSettings(
                chaos.runs(),
                List.of(chaos.faults()),
                List.of(chaos.applicationFaults()),
                chaos.everyMillis(),
                chaos.seed(),
                chaos.shrinkSeconds());
    }
}
