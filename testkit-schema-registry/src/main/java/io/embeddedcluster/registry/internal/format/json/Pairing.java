package io.embeddedcluster.registry.internal.format.json;

import io.embeddedcluster.registry.internal.format.Obstacle;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Gives each member of one list its own partner in another list. If all fitting partners are taken, earlier members move to other partners.
 *
 * <p>The search begins after the last partner. So two lists in the same order need one comparison for each member.
 */
final class Pairing {

    private static final int FREE = -1;

    /** Compares a member with a partner, by their indexes. */
    @FunctionalInterface
    interface Rule {
        List<Obstacle> obstacles(int member, int partner);
    }

    private final Rule rule;
    private final int[] memberOfPartner;
    private int nextPartner;

    Pairing(int partnerCount, Rule rule) {
        this.rule = rule;
        memberOfPartner = new int[partnerCount];
        Arrays.fill(memberOfPartner, FREE);
    }

    /** {@return whether this member and all earlier members now have partners} */
    boolean add(int member) {
        return place(member, new BitSet());
    }

    private boolean place(int member, BitSet visited) {
        for (int offset = 0; offset < memberOfPartner.length; offset++) {
            int partner = (nextPartner + offset) % memberOfPartner.length;
            if (memberOfPartner[partner] == FREE
                    && rule.obstacles(member, partner).isEmpty()) {
                memberOfPartner[partner] = member;
                nextPartner = partner + 1;
                return true;
            }
        }
        for (int partner = 0; partner < memberOfPartner.length; partner++) {
            if (!visited.get(partner)
                    && memberOfPartner[partner] != FREE
                    && rule.obstacles(member, partner).isEmpty()) {
                visited.set(partner);
                if (place(memberOfPartner[partner], visited)) {
                    memberOfPartner[partner] = member;
                    return true;
                }
            }
        }
        return false;
    }

    /** {@return why a member does not fit the first free partner} */
    List<Obstacle> obstaclesOfNearest(int member) {
        int partner = 0;
        while (memberOfPartner[partner] != FREE) {
            partner++;
        }
        return rule.obstacles(member, partner);
    }
}
