package io.embeddedcluster.corpus;

import io.embeddedcluster.corpus.http.Payer;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.junit.TestWorlds;
import io.embeddedcluster.world.World;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.InvocationInterceptor.Invocation;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.ReflectionSupport;
import org.opentest4j.TestAbortedException;

/** Runs an entry once as a plain test, with the code that a find has printed. The configuration parameter {@value #CODE} has this code. */
final class PlainRun implements InvocationInterceptor {

    static final String CODE = "corpus.code";

    private static final Pattern FAULT =
            Pattern.compile("world\\.faults\\(\\)\\.at\\(\"(.*)\"\\)\\.onCall\\((\\d+)\\)\\.inject\\(\"(.*)\"\\);");

    /** The first run of the exploration stands for the plain test. The exploration ends because the run does not reach it. */
    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        Optional<String> code = context.getConfigurationParameter(CODE);
        if (code.isEmpty()) {
            test.proceed();
            return;
        }
        test.skip();
        World world = TestWorlds.of(context);
        if (code.get().contains("world.httpLink(") && context.getRequiredTestInstance() instanceof Payer payer) {
            payer.linkStub(world);
        }
        List<Fault> faults = FAULT.matcher(code.get())
                .results()
                .map(fault -> world.faults()
                        .at(fault.group(1))
                        .onCall(Integer.parseInt(fault.group(2)))
                        .inject(fault.group(3)))
                .toList();
        try {
            ReflectionSupport.invokeMethod(
                    method.getExecutable(),
                    context.getRequiredTestInstance(),
                    method.getArguments().toArray());
            if (code.get().contains("world.check();")) {
                world.check();
            }
        } catch (UnsupportedOperationException refusal) {
            throw new TestAbortedException(refusal.getMessage());
        } finally {
            // A fault that never fires fails the test unless the test asks it, so this method asks each fault.
            List<Long> counts = faults.stream().map(Fault::timesFired).toList();
            context.publishReportEntry(CODE, Boolean.toString(!counts.contains(0L)));
        }
    }
}
