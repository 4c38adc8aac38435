package io.embeddedcluster.jms;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import io.embeddedcluster.support.ModuleRules;
import org.junit.jupiter.api.Test;

class ArchitectureTest extends ModuleRules {

    private static final String[] IN_THE_LOADER = {"..internal.adapter", "..internal.artemis", "..internal.classic"};

    /** The brokers have threads of their own, so the nodes that talk to them need locks. Only the lock of a pair could run in a simulation. */
    @Override
    protected DescribedPredicate<JavaClass> nodeCode() {
        return simpleName("LockNode");
    }

    @Override
    protected DescribedPredicate<JavaClass> mayUseTheSystem() {
        return resideInAnyPackage(IN_THE_LOADER)
                .or(resideInAnyPackage("..internal.library", "..internal.launcher"))
                .or(simpleName("InjectedFactory"));
    }

    @Override
    protected DescribedPredicate<JavaClass> runInAForeignServer() {
        return resideInAnyPackage(IN_THE_LOADER);
    }

    @Test
    void onlyAdaptersLinkToABrokerOrAClient() {
        noClasses()
                .that()
                .resideOutsideOfPackages(IN_THE_LOADER)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.apache..", "jakarta..", "javax.jms..")
                .check(code());
    }

    @Test
    void adaptersKnowOnlyTheBridgeOfTheTestkit() {
        noClasses()
                .that(resideInAnyPackage(IN_THE_LOADER).or(resideInAnyPackage("..internal.bridge")))
                .should()
                .dependOnClassesThat(resideInAnyPackage("io.embeddedcluster..")
                        .and(DescribedPredicate.not(
                                resideInAnyPackage(IN_THE_LOADER).or(resideInAnyPackage("..internal.bridge")))))
                .check(code());
    }
}
