package io.embeddedcluster.internal.journal;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.history.Operation;
import java.util.List;
import java.util.Set;

/**
 * The kinds of journal entries of one system, and what they mean for the lanes of the page. The JDK's {@code ServiceLoader} finds the vocabulary of each
 * system. Each vocabulary gets the entries of all systems, and ignores the kinds that it does not know.
 *
 * <p>Only the testkit implements this interface. Threading: any thread; implementations have no state.
 */
public interface Vocabulary {

    /** {@return all kinds that the nodes of the system write} */
    Set<String> kinds();

    /** {@return the kinds with which a test disturbs the system at one moment} */
    default Set<String> momentaryFaults() {
        return Set.of();
    }

    /** Says what an entry means for the roles of the node that has written it. */
    default void readRole(JournalEntry entry, Roles node) {}

    /** Says which clients were members of groups. */
    default void readGroups(List<JournalEntry> journal, List<Operation> operations, Members groups) {}

    /** {@return the words of a text} */
    static Set<String> words(String text) {
        return Set.of(text.strip().split("\\s+", -1));
    }

    /** The lane of one node at the time of one entry. A node has one role, and can also lead several subjects, such as partitions. */
    interface Roles {

        /** The node gets a leading role, such as {@code controller}. */
        void leads(String role);

        /** The node gets a leading role, and the other nodes of its kind lose this role. */
        void leadsAlone(String role);

        /** The node gets a leading role, unless it has a role. */
        void leadsByDefault(String role);

        /** The node gets a following role, such as {@code replica}. */
        void follows(String role);

        /** The node has no role any more. */
        void resigns();

        /** The node begins to lead a subject, and the other nodes stop. */
        void takesOver(String subject);

        /** The node begins to lead a subject. */
        void beginsToLead(String subject);

        /** The node no longer leads a subject. */
        void stopsLeading(String subject);
    }

    /** The lanes of all groups. The calls can come in any order. */
    interface Members {

        /**
         * A client owns exactly these subjects from now on.
         *
         * @param round differs from each earlier assignment of the group; clients with the same name can own different subjects in one round
         */
        void owns(long micros, String group, String client, List<String> subjects, String round);

        /** A group has exactly these members from now on. The lane shows them only if it shows no owners. */
        void has(long micros, String group, List<String> members);

        /**
         * The client of a delivery holds some records of its subject from the answer on.
         *
         * @param endMicros the largest long if the client still holds them
         */
        void holds(String group, Operation delivery, long endMicros, String records);

        /** A client has left a group. */
        void left(long micros, String group, String client);
    }

    /** {@return the faults that only a link of this system has} A test can aim such a fault before it makes the link. */
    default Set<String> faultsOfLinks() {
        return Set.of();
    }
}
