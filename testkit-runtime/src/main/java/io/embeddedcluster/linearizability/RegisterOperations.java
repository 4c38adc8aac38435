package io.embeddedcluster.linearizability;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The operations of a register, and of one key of a map. Each has the name of the method that the test has called. */
final class RegisterOperations {

    private static final Object UNSEEN_WRITE = new Object();

    private RegisterOperations() {}

    static <V> Model<V> model(V initial, List<Call> calls) {
        Set<Object> unseen = new HashSet<>();
        for (Call call : calls) {
            if (!call.hasReturned() && call.operation() instanceof Write<?> write) {
                unseen.add(write.value());
            }
        }
        for (Call call : calls) {
            unseen.remove(call.operation() instanceof CompareAndSet<?> swap ? swap.expected() : call.result());
        }
        return new OperationModel<>(initial, calls) {
            // Writes of values that no call reads or expects can replace one another.
            @Override
            public Object kind(Call call) {
                return call.operation() instanceof Write<?> write && unseen.contains(write.value())
                        ? UNSEEN_WRITE
                        : call.operation();
            }

            @Override
            public Optional<Object> neededState(Call call) {
                return call.operation() instanceof CompareAndSet<?> swap
                        ? Optional.of(swap.expected())
                        : Optional.empty();
            }

            @Override
            public boolean isRead(Call call) {
                return call.operation() instanceof Read
                        || (call.operation() instanceof CompareAndSet && Boolean.FALSE.equals(call.result()));
            }
        };
    }

    record Read<V>(String name) implements Query<V, V> {

        @Override
        public V result(V state) {
            return state;
        }

        @Override
        public String toString() {
            return Values.showCall(name);
        }
    }

    record Write<V>(String name, V value) implements Update<V> {

        @Override
        public V next(V state) {
            return value;
        }

        @Override
        public String toString() {
            return Values.showCall(name, value);
        }
    }

    record CompareAndSet<V>(String name, V expected, V value) implements Query<V, Boolean>, Update<V> {

        @Override
        public Boolean result(V state) {
            return state.equals(expected);
        }

        @Override
        public V next(V state) {
            return result(state) ? value : state;
        }

        @Override
        public String toString() {
            return Values.showCall(name, expected, value);
        }
    }
}
