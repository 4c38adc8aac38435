package io.embeddedcluster.published.third.orders;

/**
 * One order.
 *
 * @param number the number that the service assigned, from 0
 * @param customer who placed the order; the orders of one customer stay in sequence
 */
public record Order(long number, String customer) {}
