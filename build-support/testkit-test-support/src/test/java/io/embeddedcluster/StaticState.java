package io.embeddedcluster;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.List;

/** Finds the static fields that can hold state. */
final class StaticState {
    private StaticState() {}

    /** {@return the full names of these fields} */
    static List<String> of(JavaClasses classes) {
        return classes.stream()
                .flatMap(each -> each.getFields().stream())
                .filter(field -> field.getModifiers().contains(JavaModifier.STATIC)
                        && !field.getName().startsWith("$"))
                .filter(field -> !field.getModifiers().contains(JavaModifier.FINAL) || mayHoldState(field))
                .map(JavaField::getFullName)
                .toList();
    }

    /** A constant has its collections from factories such as {@code List.of}, so its class makes no changeable object when it is initialized. */
    private static boolean mayHoldState(JavaField field) {
        return field.getOwner().getStaticInitializer().stream()
                .flatMap(initializer -> initializer.getCallsFromSelf().stream())
                .map(JavaAccess::getTargetOwner)
                .anyMatch(made -> made.getName()
                                .matches(
                                        "java\\.util\\.(concurrent\\..*|(Array|Linked|Hash|Tree|Weak|Identity).*)|.*ThreadLocal")
                        || made.isAssignableTo(ClassValue.class));
    }
}
