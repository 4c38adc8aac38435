package io.embeddedcluster.linearizability;

import io.embeddedcluster.linearizability.RegisterOperations.CompareAndSet;
import io.embeddedcluster.linearizability.RegisterOperations.Read;
import io.embeddedcluster.linearizability.RegisterOperations.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** The objects that simulated clients call. Their behaviour is written here once more, without the models that the check uses. */
enum Subject {
    REGISTER(0) {
        @Override
        CallHistory history() {
            return new RegisterHistory<>(0);
        }

        @Override
        Request request(Choices choices, int client) {
            return register(Call.NO_KEY, choices.random(), choices.nextValue(), choices.recentValue());
        }

        @Override
        Object anyResult(Choices choices) {
            return choices.recentValue();
        }
    },
    MAP(Optional.empty()) {
        @Override
        CallHistory history() {
            return new MapHistory<Integer, Integer>();
        }

        @Override
        Request request(Choices choices, int client) {
            int key = choices.random().nextInt(choices.keyCount());
            return register(
                    key, choices.random(), anyResult(choices).map(any -> choices.nextValue()), anyResult(choices));
        }

        @Override
        Optional<Integer> anyResult(Choices choices) {
            return choices.random().nextInt(4) == 0 ? Optional.empty() : Optional.of(choices.recentValue());
        }
    },
    LOCK("") {
        @Override
        CallHistory history() {
            return new LockHistory();
        }

        @Override
        Request request(Choices choices, int client) {
            String owner = "owner " + client;
            return choices.random().nextBoolean()
                    ? new Request(
                            Call.NO_KEY,
                            new LockHistory.Acquire(owner),
                            ""::equals,
                            held -> held.equals("") ? owner : held)
                    : new Request(
                            Call.NO_KEY,
                            new LockHistory.Release(owner),
                            held -> Call.NO_RESULT,
                            held -> held.equals(owner) ? "" : held);
        }

        @Override
        Object anyResult(Choices choices) {
            return true;
        }
    },
    QUEUE(List.of()) {
        @Override
        CallHistory history() {
            return new QueueHistory<Integer>();
        }

        @Override
        Request request(Choices choices, int client) {
            if (choices.random().nextInt(100) < 49) {
                int element = choices.nextValue();
                return new Request(Call.NO_KEY, new QueueModel.Add(element), queue -> Call.NO_RESULT, queue -> {
                    List<Object> longer = new ArrayList<>((List<?>) queue);
                    longer.add(element);
                    return longer;
                });
            }
            return new Request(
                    Call.NO_KEY,
                    QueueModel.POLL,
                    queue -> ((List<?>) queue).stream().findFirst(),
                    queue -> ((List<?>) queue).stream().skip(1).toList());
        }

        @Override
        Object anyResult(Choices choices) {
            return MAP.anyResult(choices);
        }
    },
    /** A model of a user, whose operations do not commute. */
    NUMBER(1) {
        @Override
        CallHistory history() {
            return new ModelHistory<>(1);
        }

        @Override
        Request request(Choices choices, int client) {
            if (choices.random().nextInt(3) == 0) {
                return new Request(Call.NO_KEY, new Read<>("read"), number -> number, number -> number);
            }
            Affine operation =
                    new Affine(choices.random().nextInt(3), choices.random().nextInt(2));
            return new Request(
                    Call.NO_KEY, operation, number -> Call.NO_RESULT, number -> operation.next((int) number));
        }

        @Override
        Object anyResult(Choices choices) {
            return choices.random().nextInt(5);
        }
    };

    /** What a client asks, with its result and its effect as functions of the state. */
    record Request(Object key, Object operation, Function<Object, Object> result, UnaryOperator<Object> next) {}

    /** The sources of keys and values. A recent value is one that the object may have now. */
    record Choices(RandomGenerator random, int keyCount, IntSupplier next, IntSupplier recent) {

        int nextValue() {
            return next.getAsInt();
        }

        int recentValue() {
            return recent.getAsInt();
        }
    }

    private record Affine(int factor, int summand) implements Update<Integer> {

        @Override
        public Integer next(Integer state) {
            return (state * factor + summand) % 5;
        }
    }

    @SuppressWarnings("ImmutableEnumChecker") // each constant gives an immutable value
    final Object initial;

    Subject(Object initial) {
        this.initial = initial;
    }

    abstract CallHistory history();

    abstract Request request(Choices choices, int client);

    /** {@return a result that may be wrong, for a call whose result is not a boolean} */
    abstract Object anyResult(Choices choices);

    private static Request register(Object key, RandomGenerator random, Object value, Object expected) {
        return switch (random.nextInt(3)) {
            case 0 -> new Request(key, new Read<>("read"), state -> state, state -> state);
            case 1 -> new Request(key, new Write<>("write", value), state -> Call.NO_RESULT, state -> value);
            default ->
                new Request(
                        key,
                        new CompareAndSet<>("compareAndSet", expected, value),
                        expected::equals,
                        state -> state.equals(expected) ? value : state);
        };
    }
}
