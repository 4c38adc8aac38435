package io.embeddedcluster.spring;

import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.explore.kept.KeptContext;
import io.embeddedcluster.internal.junit.UndeclaredRun;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/** Shows the testkit the application context of each Spring test. Spring finds this class in {@code spring.factories}. */
final class ApplicationOfTest implements TestExecutionListener {

    @Override
    public void prepareTestInstance(TestContext test) {
        KeptContext.current().ifPresent(kept -> kept.hasStarted(new SpringApplication(test)));
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        new SpringApplication(test).enter();
    }

    /** Unless a worker keeps the servers, the next run of an exploration needs another context. */
    @Override
    public void afterTestClass(TestContext test) {
        HostedApplication.leave();
        if (UndeclaredRun.current().isPresent() && KeptContext.started().isEmpty()) {
            new SpringApplication(test).close();
        }
    }
}
