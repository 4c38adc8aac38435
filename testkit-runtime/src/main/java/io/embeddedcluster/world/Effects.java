package io.embeddedcluster.world;

import java.util.function.Consumer;

/**
 * What an application has done: it has accepted orders, shipped them, or written rows. The application or a stub of its surroundings reports each
 * effect, and the test compares the effects with their causes.
 *
 * <pre>{@code
 * Effects<String> accepted = world.effects("accepted");
 * Effects<String> shipped = world.effects("shipped");
 * …
 * shipped.check().happenedOnceFor(accepted);
 * }</pre>
 *
 * <p>Lists with the same name are the same list. Only the testkit implements this interface. Threading: any thread, several at a time.
 *
 * @param <T> names an order or another piece of work; the checks compare the results of {@code toString()}, or the contents of arrays
 */
public interface Effects<T> extends Consumer<T> {

    /** {@return the name of this list, such as {@code shipped}} */
    String name();

    /** Records that the application has done a piece of work. */
    void add(T work);

    /** The same as {@link #add}. */
    @Override
    default void accept(T work) {
        add(work);
    }

    /**
     * {@return this list for one instance} Its effects wait while the instance is paused, and never happen after its
     * death.
     *
     * <p>If a killed instance still adds an effect, the call throws, as a function of {@link Instance#guard} does.
     */
    Effects<T> by(Instance instance);

    /** {@return how many effects were added since the world began, to wait for the application} */
    long count();

    /** Returns the checks of these effects. If the test calls none of them, the test fails at its end. */
    EffectsCheck<T> check();
}
