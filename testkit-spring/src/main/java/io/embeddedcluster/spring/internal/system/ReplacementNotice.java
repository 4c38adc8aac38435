package io.embeddedcluster.spring.internal.system;

import io.embeddedcluster.spring.internal.bean.ClusterBeans;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Says in one line that the testkit replaces addresses which the test itself has set. The test may mean a second server with them. It may also stand
 * in for the files of production, so the testkit cannot keep them.
 *
 * <p>Threading: any thread.
 */
final class ReplacementNotice {
    private final ConfigurableEnvironment environment;
    private final String ownSource;
    private final Predicate<String> isReplaced;
    private final AtomicBoolean isDone = new AtomicBoolean();

    /** @param ownSource the name of the source that replaces the properties */
    ReplacementNotice(ConfigurableEnvironment environment, String ownSource, Predicate<String> isReplaced) {
        this.environment = environment;
        this.ownSource = ownSource;
        this.isReplaced = isReplaced;
    }

    // Reference spring#setup: your test sets an address property itself, such as `spring.kafka.bootstrap-servers` | The
    // testkit overwrites your value with the address of its cluster, and prints a line about it. If your application
    // also needs another server, put that server's address into a property with another name
    /** Call it when the application reads an address. By then, the test has added its dynamic properties. */
    void printOnce() {
        if (isDone.getAndSet(true)) {
            return;
        }
        Set<String> names = new TreeSet<>();
        for (PropertySource<?> source : hiddenSourcesOfTest()) {
            if (source instanceof EnumerablePropertySource<?> listed) {
                for (String name : listed.getPropertyNames()) {
                    if (isReplaced.test(name.replaceFirst("\\[\\d+]$", "")) && !namesCluster(source, name)) {
                        names.add(name);
                    }
                }
            }
        }
        if (!names.isEmpty()) {
            // Many tests have no logger. The line has no values, because a URL can contain a password.
            System.out.println("testkit-spring: the cluster of the test replaces the test's own value of "
                    + String.join(", ", names) + ". For a second server, use a property with another name.");
        }
    }

    /** Spring puts the properties of a test before the variables of the environment, and the files of the application behind them. */
    private List<PropertySource<?>> hiddenSourcesOfTest() {
        return environment.getPropertySources().stream()
                .dropWhile(source -> !source.getName().equals(ownSource))
                .takeWhile(
                        source -> !source.getName().equals(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME))
                .filter(source -> !source.getName().startsWith(ClusterBeans.NAME_PREFIX))
                .toList();
    }

    /** The source itself would call the supplier of a dynamic property, whose container may not run. */
    private static boolean namesCluster(PropertySource<?> source, String name) {
        return source.getSource() instanceof Map<?, ?> values
                && values.get(name) instanceof String text
                && text.contains("${" + Placeholders.PREFIX);
    }
}
