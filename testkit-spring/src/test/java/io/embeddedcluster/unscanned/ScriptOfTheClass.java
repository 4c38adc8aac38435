package io.embeddedcluster.unscanned;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.springframework.test.context.jdbc.Sql;

/** Runs a script before a test class. Spring Boot scans the package of the tests, and Spring 6.0 fails on a class there that names this phase. */
@Retention(RetentionPolicy.RUNTIME)
@Sql(statements = "select 1", executionPhase = Sql.ExecutionPhase.BEFORE_TEST_CLASS)
public @interface ScriptOfTheClass {}
