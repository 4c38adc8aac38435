package io.embeddedcluster.zeromq;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import io.embeddedcluster.support.ModuleRules;
import org.junit.jupiter.api.Test;

class ArchitectureTest extends ModuleRules {

    @Override
    protected DescribedPredicate<JavaClass> nodeCode() {
        return resideInAnyPackage("..internal.wire");
    }

    @Override
    protected DescribedPredicate<JavaClass> mayUseTheSystem() {
        return resideInAnyPackage("..internal.launcher");
    }

    @Test
    void noClassNeedsAZeroMqLibrary() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.zeromq..", "zmq..")
                .check(code());
    }
}
