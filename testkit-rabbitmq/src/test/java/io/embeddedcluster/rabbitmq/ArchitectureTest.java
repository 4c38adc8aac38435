package io.embeddedcluster.rabbitmq;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import io.embeddedcluster.support.ModuleRules;

class ArchitectureTest extends ModuleRules {

    @Override
    protected DescribedPredicate<JavaClass> nodeCode() {
        return resideInAnyPackage(
                "..internal.channel",
                "..internal.cluster",
                "..internal.connection",
                "..internal.definitions",
                "..internal.link",
                "..internal.management",
                "..internal.message",
                "..internal.node",
                "..internal.queue",
                "..internal.replica",
                "..internal.topology",
                "..internal.wire");
    }

    @Override
    protected DescribedPredicate<JavaClass> mayUseTheSystem() {
        return resideInAnyPackage("..internal.real", "..internal.launcher")
                .or(JavaClass.Predicates.simpleName("InputFile"))
                .or(JavaClass.Predicates.simpleName("AmqpClients")); // only reads the port of an injected client
    }
}
