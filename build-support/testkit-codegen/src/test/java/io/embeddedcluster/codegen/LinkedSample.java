package io.embeddedcluster.codegen;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongBinaryOperator;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/** Uses each form of lambda and of record, and returns the results. */
@SuppressWarnings({"UnnecessaryLambda", "IdentityBinaryExpression", "EqualsNull"}) // these forms are the subject
public final class LinkedSample implements Callable<List<Object>> {

    private final List<Object> results = new ArrayList<>();

    @Override
    public List<Object> call() {
        captures(1L << 40, 0.5, "a");
        references();
        conversions();
        failures();
        records();
        return results;
    }

    @SuppressWarnings("ReferenceEquality") // only the same object counts
    private void captures(long wide, double fraction, String text) {
        LongBinaryOperator sum = (a, b) -> a + b + wide + (long) (fraction * 4) + text.length() + results.size();
        results.add(sum.applyAsLong(1, 2));
        results.add(constant() == constant());
        results.add(new Inner().viaOuter().get());
        Greeter greeter = () -> "you";
        results.add(greeter.greeting().get());
    }

    private static Supplier<String> constant() {
        return () -> "constant";
    }

    private void references() {
        Supplier<String> bound = this::secret;
        Function<List<String>, Integer> unbound = List::size;
        Function<String, StringBuilder> constructor = StringBuilder::new;
        IntFunction<long[]> array = long[]::new;
        Consumer<Object> ignoresResult = results::add;
        ignoresResult.accept(bound.get());
        results.add(unbound.apply(List.of("a", "b")));
        results.add(constructor.apply("built").toString());
        results.add(array.apply(3).length);
    }

    private void conversions() {
        LongSupplier widened = "four"::length;
        ToLongFunction<Character> character = LinkedSample::twice;
        Function<Integer, Object> unboxedAndBoxed = LinkedSample::twice;
        ToDoubleFunction<List<Integer>> generic = LinkedSample::first;
        results.add(widened.getAsLong());
        results.add(character.applyAsLong('A'));
        results.add(unboxedAndBoxed.apply(21));
        results.add(generic.applyAsDouble(List.of(7)));
        Supplier<String> serializable = (Supplier<String> & Serializable) () -> "kept";
        results.add(serializable instanceof Serializable);
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // passes a wrong type on purpose
    private void failures() {
        Function<String, Object> typed = text -> "no cast in the body";
        Function<Integer, Object> unboxing = LinkedSample::twice;
        List<Runnable> wrong =
                List.of(() -> results.add(((Function) typed).apply(1)), () -> results.add(unboxing.apply(null)));
        for (Runnable each : wrong) {
            try {
                each.run();
            } catch (RuntimeException e) {
                results.add(e.getClass());
            }
        }
    }

    private void records() {
        List<Object> values = new ArrayList<>(List.of(new Empty(), new Empty(), "no record"));
        for (int changed = 0; changed < 11; changed++) {
            values.add(Everything.with(changed));
        }
        for (Object one : values) {
            results.add(one.hashCode());
            values.forEach(other -> results.add(one.equals(other)));
            results.add(one.equals(null));
        }
    }

    private String secret() {
        return "secret";
    }

    private static long twice(long value) {
        return 2 * value;
    }

    private static <T> T first(List<T> values) {
        return values.get(0);
    }

    private final class Inner {
        Supplier<String> viaOuter() {
            return LinkedSample.this::secret;
        }
    }

    private interface Greeter {
        String name();

        default Supplier<String> greeting() {
            return () -> "hello " + name();
        }
    }

    private record Empty() {}

    private record Everything(boolean z, char c, byte b, short s, int i, long j, float f, double d, String text) {

        /** {@return the same record each time, except for the component with this index} */
        static Everything with(int changed) {
            return new Everything(
                    changed == 0,
                    changed == 1 ? 'a' : 'b',
                    (byte) (changed == 2 ? -1 : 1),
                    (short) (changed == 3 ? -1 : 1),
                    changed == 4 ? -1 : 1,
                    changed == 5 ? 1L << 40 : 0,
                    changed == 6 ? 1 : Float.NaN,
                    changed == 7 ? -0.0 : 0.0,
                    changed == 8 ? null : "text");
        }
    }
}
