package io.embeddedcluster.sql.internal.engine;

import io.embeddedcluster.internal.catalog.RequestRole;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.edge.EdgeRequest;
import io.embeddedcluster.sql.internal.link.SqlMoment;
import io.embeddedcluster.sql.internal.memory.LinkedDriver;
import io.embeddedcluster.sql.internal.text.Verb;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The moments of the clients of a database. */
final class SqlTraffic extends SystemTraffic {
    static final Set<String> WRITES = Stream.of(Verb.values())
            .filter(verb -> verb.writes() || verb == Verb.COMMIT)
            .map(Verb::name)
            .collect(Collectors.toUnmodifiableSet());

    private final boolean hasLogins;

    /** @param hasLogins whether a login is a moment */
    SqlTraffic(boolean hasLogins) {
        this.hasLogins = hasLogins;
    }

    // Reference databases#in-an-exploration: An exploration tries to disturb only your application, and not the test.
    // So it injects no fault into a SELECT that only your test class runs.
    @Override
    public RequestRole role(String api) {
        return WRITES.contains(api)
                ? RequestRole.WRITES
                : api.equals(Verb.SELECT.name()) ? RequestRole.READS : RequestRole.NONE;
    }

    @Override
    public boolean startsClient(String api) {
        return hasLogins && api.equals(Verb.LOGIN.name());
    }

    @Override
    public List<String> libraryPackages() {
        return List.of(
                "org.postgresql.",
                "com.mysql.",
                "org.mariadb.",
                "io.r2dbc.",
                "com.zaxxer.hikari.",
                "org.springframework.jdbc.",
                "org.springframework.orm.",
                "org.springframework.dao.",
                "org.springframework.transaction.",

                // A repository of Spring Data is such a proxy.
                "org.springframework.aop.framework.JdkDynamicAopProxy",
                "org.hibernate.",
                "org.jooq.",
                "org.jdbi.",
                "org.h2.",
                LinkedDriver.class.getPackageName(),
                "java.sql.");
    }

    @Override
    public boolean awaitsCommit(EdgeRequest request) {
        return WRITES.contains(request.api()) && !SqlMoment.commits(request);
    }

    /** HikariCP has 500 ms, and Tomcat's pool 3 s. */
    @Override
    public Duration uncheckedTimeInPools() {
        boolean hasTomcat = SqlTraffic.class.getResource("/org/apache/tomcat/jdbc/pool/DataSource.class") != null;
        return Duration.ofMillis(hasTomcat ? 3_050 : 550);
    }

    @Override
    public boolean hasBlockingCalls() {
        return true;
    }

    @Override
    public Set<String> readingHandles() {
        return Set.of("io.embeddedcluster.sql.SqlLink.rows");
    }
}
