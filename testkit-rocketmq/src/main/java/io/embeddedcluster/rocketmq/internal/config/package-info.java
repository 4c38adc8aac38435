/** What all nodes of a cluster know at their start: its layout and its settings. Entry class: {@link io.embeddedcluster.rocketmq.internal.config.NodeSetup}. Threading: all types are immutable. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.config;

import org.jspecify.annotations.NullMarked;
