package io.embeddedcluster.spring.internal.bean;

import io.embeddedcluster.internal.junit.cluster.StoredCluster;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.RunningCluster;
import io.embeddedcluster.world.World;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.test.util.AopTestUtils;
import org.springframework.util.ClassUtils;

/** Our beans in an application context. */
public final class ClusterBeans {

    /** The names of our beans and of our property sources begin with this text. */
    public static final String NAME_PREFIX = "embeddedCluster.";

    /** The class loader searches all jars again for a missing type, and each run of an exploration asks for dozens. */
    private static final Set<String> MISSING_TYPES = ConcurrentHashMap.newKeySet();

    private ClusterBeans() {}

    /** Registers the cluster itself. */
    public static void register(
            ConfigurableApplicationContext context, SpringSystem<?> system, Supplier<ContextCluster> bean) {
        register(context, nameOf(system), ContextCluster.class, bean);
    }

    /** Registers a bean whose type is unique among our beans. */
    public static <T> void register(ConfigurableApplicationContext context, Class<T> type, Supplier<T> bean) {
        register(context, NAME_PREFIX + type.getSimpleName(), type, bean);
    }

    private static <T> void register(
            ConfigurableApplicationContext context, String name, Class<T> type, Supplier<T> bean) {
        ((BeanDefinitionRegistry) context.getBeanFactory())
                .registerBeanDefinition(
                        name,
                        BeanDefinitionBuilder.genericBeanDefinition(type, bean).getBeanDefinition());
    }

    /** {@return the cluster of a system, if the context or one of its parents has it; starts the cluster if it does not run yet} */
    public static Optional<ContextCluster> find(ApplicationContext context, SpringSystem<?> system) {
        String name = nameOf(system);
        return context.containsBean(name) ? Optional.of(context.getBean(name, ContextCluster.class)) : Optional.empty();
    }

    /** {@return the running cluster of a system} */
    @SuppressWarnings("unchecked") // The name of the bean contains the system.
    public static <C extends RunningCluster> StoredCluster<C> require(
            ApplicationContext context, SpringSystem<C> system) {
        return (StoredCluster<C>) find(context, system).orElseThrow().stored();
    }

    /** {@return whether annotations have declared clusters for a context} */
    public static boolean hasWorld(ApplicationContext context) {
        return context.containsBean(NAME_PREFIX + World.class.getSimpleName());
    }

    /** {@return the beans of a type that exist already; empty if the application lacks the type} */
    public static Stream<Object> ofType(ApplicationContext context, String type) {
        return firstType(type).stream()
                .flatMap(known -> context.getBeansOfType(known, false, false).values().stream())
                .<Object>map(AopTestUtils::getUltimateTargetObject)
                .distinct();
    }

    /** {@return the world of a context that has a cluster} */
    public static JoinedWorld world(ApplicationContext context) {
        return (JoinedWorld) context.getBean(NAME_PREFIX + World.class.getSimpleName());
    }

    private static String nameOf(SpringSystem<?> system) {
        return NAME_PREFIX + system.name();
    }

    /** {@return the application's own value of a property, which can have several spellings} */
    public static Optional<String> ownProperty(ConfigurableEnvironment environment, String... spellings) {
        return ownValue(environment, spellings).map(value -> environment.resolvePlaceholders(value.toString()));
    }

    /** As {@link #ownProperty}, but resolves no placeholder, which could start a cluster. */
    public static boolean hasOwnProperty(ConfigurableEnvironment environment, String... spellings) {
        return ownValue(environment, spellings).isPresent();
    }

    private static Optional<Object> ownValue(ConfigurableEnvironment environment, String... spellings) {
        return environment.getPropertySources().stream()
                // Spring Boot's source of this name repeats all other sources.
                .filter(source -> !source.getName().startsWith(NAME_PREFIX)
                        && !source.getName().equals("configurationProperties"))
                .flatMap(source -> Stream.of(spellings).flatMap(name -> Stream.ofNullable(source.getProperty(name))))
                .findFirst();
    }

    /** {@return the first of these types that the application has; Spring Boot 4 has given them other names} */
    public static Optional<Class<?>> firstType(String... names) {
        return Stream.of(names).flatMap(name -> type(name).stream()).findFirst();
    }

    private static Optional<Class<?>> type(String name) {
        ClassLoader loader = ClusterBeans.class.getClassLoader();
        if (MISSING_TYPES.contains(name) || !ClassUtils.isPresent(name, loader)) {
            MISSING_TYPES.add(name);
            return Optional.empty();
        }
        return Optional.of(ClassUtils.resolveClassName(name, loader));
    }
}
