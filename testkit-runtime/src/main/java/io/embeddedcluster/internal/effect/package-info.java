/** The effects that applications report, and their comparison with the causes of any system. The entry is {@code EffectLog}. */
@NullMarked
package io.embeddedcluster.internal.effect;

import org.jspecify.annotations.NullMarked;
