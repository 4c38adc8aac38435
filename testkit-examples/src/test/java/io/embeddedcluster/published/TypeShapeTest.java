package io.embeddedcluster.published;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.engine.Engine;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks that {@link PublishedApiTest} finds each kind of change that breaks programs, and reports no other change. */
class TypeShapeTest {

    /** Returns what a change of a type breaks. */
    private static List<String> broken(Class<?> before, Class<?> after) {
        return TypeShape.of(before).brokenBy(TypeShape.of(after));
    }

    interface Store {
        int size();

        Set<String> names();

        void save(String name);
    }

    interface ChangedStore {
        long size();

        Set<Object> names();

        void save(String name) throws IOException;
    }

    interface StoreWithMore extends Store {
        default void clear() {}
    }

    interface StoreWithDemand extends Store {
        void clear();
    }

    interface StoreWithoutNames {
        int size();

        void save(String name);
    }

    @Test
    void memberThatIsGoneIsNamed() {
        assertThat(broken(Store.class, StoreWithoutNames.class))
                .containsExactly("missing: java.util.Set<String> names()");
    }

    @Test
    void resultTypeArgumentAndCheckedExceptionCount() {
        assertThat(broken(Store.class, ChangedStore.class))
                .contains(
                        "missing: int size()", "missing: java.util.Set<String> names()", "missing: void save(String)");
    }

    interface StoreWithInternals extends Store {
        Engine internals();
    }

    @Test
    void memberWithAnInternalTypeMayGo() {
        assertThat(broken(StoreWithInternals.class, Store.class)).isEmpty();
    }

    @Test
    void newMethodNeedsADefault() {
        assertThat(broken(Store.class, StoreWithMore.class)).isEmpty();
        assertThat(broken(Store.class, StoreWithDemand.class))
                .containsExactly("new, and without a default: void clear()");
    }

    @interface Setting {
        String name();
    }

    @interface SettingWithMore {
        String name();

        int size() default 1;
    }

    @interface SettingWithDemand {
        String name();

        int size();
    }

    @Test
    void newAttributeNeedsADefault() {
        assertThat(broken(Setting.class, SettingWithMore.class)).isEmpty();
        assertThat(broken(Setting.class, SettingWithDemand.class))
                .containsExactly("new, and without a default: int size()");
        assertThat(broken(SettingWithMore.class, SettingWithDemand.class))
                .containsExactly("new, and without a default: int size()");
    }

    static class Open {
        public Open() {}
    }

    static final class Closed {
        public Closed() {}
    }

    @Test
    void classThatBecomesFinalBreaksItsSubclasses() {
        assertThat(broken(Open.class, Closed.class)).contains("missing: can be extended");
    }
}
