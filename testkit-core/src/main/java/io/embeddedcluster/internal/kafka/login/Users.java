package io.embeddedcluster.internal.kafka.login;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The users of a cluster. All brokers share them, and the test can change them at any time.
 *
 * <p>Threading: any thread.
 */
public final class Users {

    private final ConcurrentSkipListMap<String, User> all = new ConcurrentSkipListMap<>();
    private final ConcurrentSkipListMap<String, Integer> revisions = new ConcurrentSkipListMap<>();

    /** Begins with these users; the key is the name, and the value is the password. */
    public Users(Map<String, String> passwords) {
        passwords.forEach((name, password) -> all.put(name, new User(name, password)));
    }

    /** {@return the names of all users, sorted} */
    public List<String> names() {
        return List.copyOf(all.keySet());
    }

    /** {@return the password of a user; empty if there is no such user} */
    public Optional<String> password(String name) {
        return find(name).map(User::password);
    }

    /**
     * Returns the password of a user.
     *
     * @throws IllegalArgumentException if there is no such user
     */
    public String requirePassword(String name) {
        return password(name)
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no user " + name + " (expected: one of " + names() + ")"));
    }

    /** Adds a user, or gives an existing user another password. */
    public void put(String name, String password) {
        all.put(name, new User(name, password));
        revisions.merge(name, 1, Integer::sum);
    }

    /** Removes a user. Returns whether there was such a user. */
    public boolean remove(String name) {
        boolean existed = all.remove(name) != null;
        revisions.merge(name, 1, Integer::sum);
        return existed;
    }

    /** Returns how often the test has added, changed or removed the user with this name since the start. */
    int revision(String name) {
        return revisions.getOrDefault(name, 0);
    }

    Optional<User> find(String name) {
        return Optional.ofNullable(all.get(name));
    }
}
