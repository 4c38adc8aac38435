/** Leads the data sources of an application context through links. Start with {@code DataSourceLinks}. */
@NullMarked
package io.embeddedcluster.spring.internal.database;

import org.jspecify.annotations.NullMarked;
