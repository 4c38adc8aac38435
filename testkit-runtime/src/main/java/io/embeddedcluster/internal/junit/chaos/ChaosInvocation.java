package io.embeddedcluster.internal.junit.chaos;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.engine.Note;
import io.embeddedcluster.internal.fault.BeforeCleanup;
import io.embeddedcluster.internal.fault.SeededSchedule;
import io.embeddedcluster.internal.junit.TestWorlds;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.Storm;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.ObjLongConsumer;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/**
 * One run of a chaos test.
 *
 * @param warning a sentence for the failure of this run
 * @param schedules gets the seed of the world
 * @param observer learns whether the run fails
 * @param whenPassed gets the number of faults
 */
record ChaosInvocation(
        String name,
        Optional<String> warning,
        LongFunction<ChaosSchedule> schedules,
        Extension observer,
        ObjLongConsumer<ExtensionContext> whenPassed,
        RunningStorm storm)
        implements TestTemplateInvocationContext, InvocationInterceptor, ParameterResolver {

    @Override
    public String getDisplayName(int invocationIndex) {
        return name;
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
        return List.of(observer, this);
    }

    /** Only the test method runs during the storm. */
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Storm.class
                && context.getTestMethod()
                        .filter(parameter.getDeclaringExecutable()::equals)
                        .isPresent();
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return storm;
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        JoinedWorld world = TestWorlds.of(context);
        world.history().start();
        ChaosSchedule schedule = schedules.apply(world.seed());
        long faultCount;
        try {
            SeededSchedule.Running begun = schedule.on(world).begin();
            try (Fault running = begun.fault()) {
                storm.begin(begun, Duration.ofMillis(schedule.everyMillis()));
                new StartedSchedule(world, schedule, running).storeIn(context);
                test.proceed();
                faultCount = running.timesFired();
                context.publishReportEntry("faults", String.valueOf(faultCount));
            }
            world.checkEvenIfIdle();
        } catch (Throwable failure) {
            failure.addSuppressed(
                    new Note("To repeat the same faults: @ChaosTest(runs = 1, seed = " + schedule.seed() + "L)"));
            warning.map(Note::new).ifPresent(failure::addSuppressed);
            throw failure;
        } finally {
            BeforeCleanup.awaitPools(world.members(), Duration.ZERO);
        }
        whenPassed.accept(context, faultCount);
    }
}
