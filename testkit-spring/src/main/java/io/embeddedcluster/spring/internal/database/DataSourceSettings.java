package io.embeddedcluster.spring.internal.database;

import io.embeddedcluster.sql.internal.memory.LinkedDriver;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.test.util.ReflectionTestUtils;

/** The properties of a pool or of another {@code DataSource}, which all have similar names. This class links to none of them. */
public record DataSourceSettings(DataSource bean, BeanWrapper properties) {
    private static final List<String> URL = List.of("jdbcUrl", "url");
    private static final List<String> DRIVER = List.of("driverClassName", "driverClass");

    /** Spring's {@code EmbeddedDatabase} hides its properties. */
    public static DataSourceSettings of(DataSource bean) {
        boolean isEmbedded = bean.getClass().getName().endsWith(".EmbeddedDatabaseFactory$EmbeddedDataSourceProxy");
        return new DataSourceSettings(
                bean,
                new BeanWrapperImpl(
                        isEmbedded ? Objects.requireNonNull(ReflectionTestUtils.getField(bean, "dataSource")) : bean));
    }

    /** {@return the URL; empty for a bean that only passes its calls on} */
    public String url() {
        return writable(URL).isPresent() ? read(URL) : "";
    }

    String user() {
        return read(List.of("username", "user"));
    }

    String password() {
        return read(List.of("poolProperties.password", "password"));
    }

    boolean canChangeDriver() {
        return writable(DRIVER).isPresent();
    }

    private String read(List<String> names) {
        return names.stream()
                .filter(properties::isReadableProperty)
                .findFirst()
                .map(properties::getPropertyValue)
                .map(Object::toString)
                .orElse("");
    }

    private Optional<String> writable(List<String> names) {
        return names.stream().filter(properties::isWritableProperty).findFirst();
    }

    // Reference databases#differences-from-a-direct-connection: To route a Spring `DataSource` through the proxy, the
    // testkit changes the URL of the bean. If a HikariCP pool is already running, the testkit replaces the pool by a
    // copy with the new URL.
    /**
     * Returns the bean with another URL. A pool of HikariCP that runs already refuses each change, so a copy replaces it.
     *
     * @param whenCopied must close the copy in the end
     */
    DataSource leadTo(String url, boolean isInMemory, Consumer<AutoCloseable> whenCopied) {
        if (!read(List.of("hikariPoolMXBean")).isEmpty()) {
            DataSource copy = BeanUtils.instantiateClass(bean.getClass());
            ReflectionTestUtils.invokeMethod(bean, "copyStateTo", copy);
            ReflectionTestUtils.invokeMethod(bean, "close");
            whenCopied.accept((AutoCloseable) copy);
            return of(copy).leadTo(url, isInMemory, whenCopied);
        }
        properties.setPropertyValue(writable(URL).orElseThrow(), url);
        if (isInMemory) {
            properties.setPropertyValue(writable(DRIVER).orElseThrow(), LinkedDriver.class.getName());
        }
        return bean;
    }
}
