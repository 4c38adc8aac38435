/** The services that JUnit's launcher and jqwik load. */
@NullMarked
package io.embeddedcluster.junit5.internal.service;

import org.jspecify.annotations.NullMarked;
