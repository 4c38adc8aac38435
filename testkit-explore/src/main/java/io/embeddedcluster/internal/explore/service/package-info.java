/** The service through which the runtime enters this module. Threading: any thread. */
@NullMarked
package io.embeddedcluster.internal.explore.service;

import org.jspecify.annotations.NullMarked;
