package io.embeddedcluster.registry;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import io.embeddedcluster.support.ModuleRules;
import org.junit.jupiter.api.Test;

class ArchitectureTest extends ModuleRules {

    private static final String[] PARSERS = {
        "org.apache.avro..", "com.fasterxml..", "com.networknt..", "com.google.protobuf..", "com.squareup..", "kotlin.."
    };

    @Override
    protected DescribedPredicate<JavaClass> nodeCode() {
        return resideInAnyPackage("..internal.api", "..internal.store", "..internal.topic")
                .or(simpleName("RegistryNode"));
    }

    /** These classes only decode the escapes of URLs. */
    @Override
    protected DescribedPredicate<JavaClass> mayUseTheSystem() {
        return simpleName("IncomingRequest").or(simpleName("JsonDocument"));
    }

    @Test
    void onlyTheFormatsKnowAParser() {
        noClasses()
                .that()
                .resideOutsideOfPackage("..internal.format..")
                .should()
                .dependOnClassesThat(resideInAnyPackage(PARSERS).or(resideInAnyPackage("..internal.format..")))
                .because("the user's class path has other versions of these libraries, or none")
                .check(code());
    }

    @Test
    void theFormatsKnowOnlyWhatTheirClassLoaderHas() {
        classes()
                .that()
                .resideInAPackage("..internal.format..")
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(PARSERS)
                        .or(resideInAnyPackage(
                                "..internal.format..", "..registry.internal.bridge", "java..", "org.jspecify..")))
                .check(code());
    }
}
