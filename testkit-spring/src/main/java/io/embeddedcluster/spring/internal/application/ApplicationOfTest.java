package io.embeddedcluster.spring.internal.application;

import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.bridge.Bridge;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/** Shows the testkit the application context of each Spring test. Spring finds this class in {@code spring.factories}. */
final class ApplicationOfTest implements TestExecutionListener {

    @Override
    public void prepareTestInstance(TestContext test) {
        Bridge.keptContext().ifPresent(kept -> kept.hasStarted(new SpringApplication(test)));
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        new SpringApplication(test).enter();
    }

    @Override
    public void afterTestMethod(TestContext test) {
        Replacement.closeAfter(test);
    }

    /** Unless a worker keeps the servers, the next run of an exploration needs another context. */
    @Override
    public void afterTestClass(TestContext test) {
        HostedApplication.leave();
        if (Bridge.undeclaredRun().isPresent() && !Bridge.keepsApplication()) {
            new SpringApplication(test).close();
        }
    }
}
