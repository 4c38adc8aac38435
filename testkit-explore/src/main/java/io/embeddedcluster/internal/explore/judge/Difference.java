package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.catalog.StepName;
import io.embeddedcluster.internal.history.RecordText;
import java.io.Serializable;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** How a run differs from the runs without faults. Rules and cures read the parts of a difference. Its {@link #words} are only for readers. */
public sealed interface Difference extends Serializable permits Difference.AtPlace, Difference.Decisive, Reordering {

    /** The kinds of differences. */
    enum Harm {
        /** The data has one part of the work of a failed call, and lacks another part. */
        HALF_DONE,
        /** A call has answered as without faults, and the data lacks its work. */
        SILENT_LOSS,
        /** A call has said no, and has done its work. */
        DENIED_SUCCESS,
        /** The application has gone on without a failed read. */
        FALLBACK,
        /** A topic or queue has got messages, and gets no message without faults. */
        MOVED,
        DOUBLED,
        LOST,
        /** Two messages have changed places. Only a find has this difference, because most applications bear another order. */
        REORDERED,
        WRONG,
        /** Messages wait in a topic or queue. */
        STUCK
    }

    /** {@return the kind of this difference} */
    Harm harm();

    /** {@return the place that differs; empty if the difference is not about one place} */
    Optional<Place> site();

    /** {@return the values that the difference is about} */
    default List<String> values() {
        return List.of();
    }

    /** {@return a part of a sentence, as in {@code table shipments has "coat" twice, and once without faults}} */
    String words();

    /** {@return the words, and the harm in brackets} */
    default String note() {
        return words() + " (" + harm().name().toLowerCase(Locale.ROOT).replace('_', ' ') + ")";
    }

    /** {@return a number of times in words} */
    static String times(long count) {
        return count == 0 ? "never" : count == 1 ? "once" : count == 2 ? "twice" : count + " times";
    }

    private static String number(long count, Place place) {
        return count + (place.hasMessages() ? " message" : " value") + (count == 1 ? "" : "s");
    }

    /** A difference of one place. */
    sealed interface AtPlace extends Difference {
        /** {@return the place that differs} */
        Place place();

        @Override
        default Optional<Place> site() {
            return Optional.of(place());
        }
    }

    /** A place has another number of values. The values themselves are not known, or differ in each run. */
    record Count(Harm harm, Place place, long count, long usualCount) implements AtPlace {
        @Override
        public String words() {
            return place + " has " + number(count, place) + ", and " + usualCount + " without faults";
        }
    }

    /** A place has one value more often or less often. */
    record Copies(Place place, String value, long count, long usualCount) implements AtPlace {
        @Override
        public Harm harm() {
            return usualCount == 0 ? Harm.WRONG : count > usualCount ? Harm.DOUBLED : Harm.LOST;
        }

        @Override
        public List<String> values() {
            return List.of(value);
        }

        @Override
        public String words() {
            return count == 0
                    ? place + " lacks " + RecordText.quoted(value)
                    : place + " has " + RecordText.quoted(value) + " " + times(count) + ", and " + times(usualCount)
                            + " without faults";
        }
    }

    /** A place has more or fewer values of one form. These values differ only in generated words, such as ids. */
    record Similar(Place place, String example, long count, long usualCount) implements AtPlace {
        @Override
        public Harm harm() {
            return count > usualCount ? Harm.DOUBLED : Harm.LOST;
        }

        @Override
        public List<String> values() {
            return List.of(example);
        }

        @Override
        public String words() {
            return place + " has " + number(count, place) + " like " + RecordText.quoted(example) + ", and "
                    + usualCount + " without faults";
        }
    }

    /** A place lacks the generated id that a value of its source has. */
    record NothingFor(Place place, String value, Place source) implements AtPlace {
        @Override
        public Harm harm() {
            return Harm.LOST;
        }

        @Override
        public List<String> values() {
            return List.of(value);
        }

        @Override
        public String words() {
            return place + " has nothing for " + RecordText.quoted(value) + " of " + source;
        }
    }

    /** A place has an unusual value instead of a usual value. */
    record OtherValue(Place place, String value, String usualValue) implements AtPlace {
        @Override
        public Harm harm() {
            return Harm.WRONG;
        }

        @Override
        public List<String> values() {
            return List.of(value, usualValue);
        }

        @Override
        public String words() {
            return place + " has " + RecordText.quoted(value) + ", and " + RecordText.quoted(usualValue)
                    + " without faults";
        }
    }

    /** A topic or queue has messages that no consumer has confirmed. */
    record Waiting(Place place, long count) implements AtPlace {
        @Override
        public Harm harm() {
            return Harm.STUCK;
        }

        @Override
        public String words() {
            return place + " has " + number(count, place) + " that no consumer has confirmed";
        }
    }

    /** A difference beside which the other differences say nothing, because the fault or the failed call explains them. */
    sealed interface Decisive extends Difference
            permits Stop, HalfOfCall, DeadLetter.HalfOfDelivery, SilentLoss, DeniedSuccess, Fallback, Overwrite {
        /** {@return a text that is equal for two differences that show one bug} */
        String signature();

        @Override
        default Optional<Place> site() {
            return Optional.empty();
        }
    }

    /** The application has stopped for good, after a server has lost its data. */
    record Stop(Sign sign, StepName step) implements Decisive {

        /** The sign of the stop. */
        public enum Sign {
            /** The server refuses the step. */
            REFUSAL,
            /** No client receives the messages that the step sends. */
            UNREAD_MESSAGES,
            /** The application does nothing but repeat the step, which has an empty answer. */
            ENDLESS_READ
        }

        @Override
        public Harm harm() {
            return Harm.STUCK;
        }

        @Override
        public String words() {
            return "since the server lost its data, "
                    + switch (sign) {
                        case REFUSAL ->
                            "it refuses " + step
                                    + ", because the application still relies on a group, a script or an offset that is gone";
                        case UNREAD_MESSAGES -> "no client has received the messages of " + step;
                        case ENDLESS_READ -> "the application repeats " + step + " in vain, and does no other work";
                    };
        }

        @Override
        public String signature() {
            return sign + "|" + step;
        }
    }
}
