package io.embeddedcluster.parity.fuzz;

import java.util.Map;

/**
 * The known facts when the value of a field is generated.
 *
 * @param dice the random choices
 * @param world the present state of both servers
 * @param broker the broker that will receive the request
 * @param version the API version of the request
 * @param request the fields that are already generated
 */
record Scene(Dice dice, World world, int broker, short version, Map<String, Object> request) {}
