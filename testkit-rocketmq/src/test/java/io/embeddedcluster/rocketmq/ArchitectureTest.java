package io.embeddedcluster.rocketmq;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import io.embeddedcluster.support.ModuleRules;
import org.junit.jupiter.api.Test;

class ArchitectureTest extends ModuleRules {

    @Override
    protected DescribedPredicate<JavaClass> nodeCode() {
        return resideInAnyPackage("..internal..")
                .and(DescribedPredicate.not(resideInAnyPackage("..engine", "..check", "..catalog", "..launcher")));
    }

    /** Both only look entries up, or sort them. */
    @Override
    protected DescribedPredicate<JavaClass> mayHash() {
        return simpleName("MessageStore").or(simpleName("Marks"));
    }

    @Test
    void onlyInjectionLinksToTheClient() {
        noClasses()
                .that()
                .doNotHaveSimpleName("InjectedClients")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache..")
                .check(code());
    }
}
