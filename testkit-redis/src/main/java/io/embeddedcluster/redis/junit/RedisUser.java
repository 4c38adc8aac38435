package io.embeddedcluster.redis.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** A user as which clients can log in to the servers. Used in {@link EmbeddedRedis#users()}. */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({})
public @interface RedisUser {

    /** {@return the user's name} */
    String name();

    /** {@return the user's password} */
    String password();

    /** {@return rules of {@code ACL SETUSER}, such as {@code ~cart:* +@read +@write}} A user without rules may do everything. */
    String[] acls() default {};
}
