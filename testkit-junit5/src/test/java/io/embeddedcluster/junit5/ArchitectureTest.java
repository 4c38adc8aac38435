package io.embeddedcluster.junit5;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import io.embeddedcluster.support.ModuleRules;

/** This module has no nodes. It runs on the threads of the test. */
class ArchitectureTest extends ModuleRules {

    @Override
    protected DescribedPredicate<JavaClass> nodeCode() {
        return DescribedPredicate.alwaysFalse();
    }

    @Override
    protected DescribedPredicate<JavaClass> mayUseTheSystem() {
        return DescribedPredicate.alwaysTrue();
    }
}
