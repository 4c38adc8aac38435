/** The controller in the name servers, which elects the master of each group. Entry class: {@link io.embeddedcluster.rocketmq.internal.controller.Controller}. Threading: the event loop of the node. */
@NullMarked
package io.embeddedcluster.rocketmq.internal.controller;

import org.jspecify.annotations.NullMarked;
