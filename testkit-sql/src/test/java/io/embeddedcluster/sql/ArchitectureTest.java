package io.embeddedcluster.sql;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import io.embeddedcluster.sql.internal.engine.DatabaseUrl;
import io.embeddedcluster.support.ModuleRules;

class ArchitectureTest extends ModuleRules {

    @Override
    protected DescribedPredicate<JavaClass> nodeCode() {
        return resideInAnyPackage("..internal.link", "..internal.wire", "..internal.text");
    }

    @Override
    protected DescribedPredicate<JavaClass> mayUseTheSystem() {
        return JavaClass.Predicates.type(DatabaseUrl.class)
                .or(resideInAnyPackage("..internal.memory", "..internal.server", "..internal.setup"));
    }
}
