/** What the adapters of both brokers share. These classes run in the class loader of a library. */
@NullMarked
package io.embeddedcluster.jms.internal.adapter;

import org.jspecify.annotations.NullMarked;
