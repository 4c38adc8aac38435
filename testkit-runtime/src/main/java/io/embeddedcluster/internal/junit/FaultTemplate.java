package io.embeddedcluster.internal.junit;

import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/** A test template of the testkit that chooses the faults of its runs. The switch leaves its tests alone. */
public interface FaultTemplate extends TestTemplateInvocationContextProvider {}
