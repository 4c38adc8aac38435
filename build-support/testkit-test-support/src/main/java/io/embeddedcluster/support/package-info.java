/** The tests that each module and each system inherits: {@code ModuleRules} and {@code SystemContract}. */
@NullMarked
package io.embeddedcluster.support;

import org.jspecify.annotations.NullMarked;
