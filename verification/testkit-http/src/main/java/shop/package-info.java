/** A shop that calls a provider of payments with each of the usual HTTP clients. */
@NullMarked
package shop;

import org.jspecify.annotations.NullMarked;
