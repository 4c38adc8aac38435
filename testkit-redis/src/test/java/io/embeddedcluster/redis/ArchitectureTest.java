package io.embeddedcluster.redis;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import io.embeddedcluster.support.ModuleRules;

class ArchitectureTest extends ModuleRules {

    @Override
    protected DescribedPredicate<JavaClass> nodeCode() {
        return resideInAnyPackage(
                "..internal.command..",
                "..internal.data..",
                "..internal.effect",
                "..internal.node",
                "..internal.persistence",
                "..internal.replication",
                "..internal.sentinel",
                "..internal.slots",
                "..internal.wire");
    }

    /** This class only looks up in its map, and has the order of its keys in another table. */
    @Override
    protected DescribedPredicate<JavaClass> mayHash() {
        return simpleName("ScannableMap");
    }

    @Override
    protected DescribedPredicate<JavaClass> mayUseTheSystem() {
        return resideInAnyPackage("..internal.real", "..internal.lua", "..internal.launcher")
                .or(simpleName("LettuceClients"))
                .or(simpleName("Rehearsal"));
    }
}
