package io.embeddedcluster.junit5;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** A user as which clients can log in to the brokers. Used in {@link EmbeddedCluster#users()}. */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({})
public @interface User {

    /** {@return the user's name} */
    String name();

    /** {@return the user's password; with mutual TLS, also the password of the user's key store} */
    String password();

    /**
     * Returns the user's rights, such as {@code read topic orders}. If any user has ACLs, the brokers check the rights of all clients, and a
     * user without ACLs may do nothing. {@link io.embeddedcluster.Users#grant} describes the form.
     */
    String[] acls() default {};
}
