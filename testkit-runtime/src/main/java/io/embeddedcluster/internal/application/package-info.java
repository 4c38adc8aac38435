/** Runs the instances of an application under test as nodes. All connections of an instance pass its node, so the node can end or hold them. */
@NullMarked
package io.embeddedcluster.internal.application;

import org.jspecify.annotations.NullMarked;
