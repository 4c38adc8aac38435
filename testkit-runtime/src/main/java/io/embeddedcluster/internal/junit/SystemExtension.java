package io.embeddedcluster.internal.junit;

import io.embeddedcluster.world.World;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;

/**
 * Starts the cluster that a test asks for, and injects clients and handles into the test. Each system has a subclass, which the annotation of
 * the system names in {@code @ExtendWith}.
 *
 * <p>The extension has no state. Clusters and clients are in JUnit's store, which closes them in reverse order.
 */
public abstract class SystemExtension extends ClusterLifecycle
        implements BeforeAllCallback, TestInstancePostProcessor, ParameterResolver {

    private final ClusterFields markedFields;
    private final Injector injector;

    protected SystemExtension(ClusterSystem<?, ?> system) {
        super(system);
        markedFields = new ClusterFields(system);
        injector = new Injector(system);
        TestWorlds.register(system);
    }

    /** Gives constructors and instance fields the context of the test, and so its own cluster if the test has one. */
    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext rootContext) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        if (!isInCharge(context)) {
            return;
        }
        ClusterDeclaration.findAll(system, context).forEach(declaration -> {
            declaration.check();
            declaration.bringBackNodes();
        });
        checkFields(context.getRequiredTestClass());
        // Does not start the cluster yet, because all methods of the class may be disabled.
        List<Field> fields = markedFields.ofClass(context.getRequiredTestClass(), context);
        fields.forEach(field -> markedFields.requireUnshared(field, context));
        byCluster(fields, context).forEach((own, ofCluster) -> FilledFields.fill(own, ofCluster, null, context));
        fields.forEach(field -> injector.closeWith(context, () -> markedFields.clear(field, null)));
    }

    /**
     * Checks that each marked field of a class can be filled.
     *
     * @throws org.junit.jupiter.api.extension.ExtensionConfigurationException if a field cannot be filled; the message names the field and
     *     the reason
     */
    protected void checkFields(Class<?> testClass) {
        markedFields.validate(testClass);
    }

    @Override
    public void interceptBeforeAllMethod(
            Invocation<Void> method, ReflectiveInvocationContext<Method> which, ExtensionContext context)
            throws Throwable {
        ParallelTests.runInTurn(method, context);
    }

    @Override
    public void interceptAfterAllMethod(
            Invocation<Void> method, ReflectiveInvocationContext<Method> which, ExtensionContext context)
            throws Throwable {
        ParallelTests.runInTurn(method, context);
    }

    @Override
    public void postProcessTestInstance(Object testInstance, ExtensionContext context) {
        if (!isInCharge(context)) {
            return;
        }
        checkFields(testInstance.getClass());
        if (!ClusterDeclaration.findAll(system, context).isEmpty()
                && system.otherOwner(context).isEmpty()) {
            new UnmarkedFields(system).requireNoneInVain(testInstance);
        }
        List<Field> fields = markedFields.ofInstance(testInstance.getClass(), context);
        byCluster(fields, context).forEach((own, ofCluster) -> {
            NewInstances.requireKnownCluster(this, own, context);
            ParallelTests.awaitTurn(context);
            FilledFields.fill(own, ofCluster, testInstance, context);
        });
    }

    private Map<ClusterSystem<?, ?>, List<Field>> byCluster(List<Field> fields, ExtensionContext context) {
        return fields.stream()
                .collect(Collectors.groupingBy(
                        field -> system.clusterFor(field, field.getType(), context),
                        LinkedHashMap::new,
                        Collectors.toList()));
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return (system.injects(parameter.getParameter().getType()) || injectsWorld(parameter, context))
                && !ForeignParameters.contain(system, parameter, context)
                && isInCharge(context)
                && system.otherOwner(context)
                        .filter(owner -> owner.fills(parameter, context))
                        .isEmpty();
    }

    /** JUnit refuses a parameter that two extensions would fill, so only the first system of a test injects the world. */
    private boolean injectsWorld(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == World.class && TestWorlds.beginsWith(system, context);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Parameter place = parameter.getParameter();
        ClusterSystem<?, ?> own = system.clusterFor(place, place.getType(), context);
        if (parameter.getDeclaringExecutable() instanceof Constructor<?> constructor) {
            NewInstances.requireKnownCluster(this, own, context);
            ParallelTests.awaitTurn(context);
            FilledFields.constructorIsGiven(own, constructor.getDeclaringClass(), context);
        }
        return new Injector(own).provide(place, context);
    }
}
