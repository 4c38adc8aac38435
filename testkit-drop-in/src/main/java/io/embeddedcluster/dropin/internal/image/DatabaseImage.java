package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.sql.internal.engine.DatabaseUrl;
import io.embeddedcluster.sql.internal.engine.Login;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The images of the databases whose protocols a link knows. */
public enum DatabaseImage {
    POSTGRES("postgres|postgis/postgis|pgvector/pgvector|timescale/timescaledb|debezium/postgres", 5432),
    MYSQL("mysql", 3306),
    MARIADB("mariadb", 3306);

    /** Each image runs the scripts in this folder at its first start. */
    public static final String SCRIPTS = "/docker-entrypoint-initdb.d";

    private final String repositories;
    private final int port;

    DatabaseImage(String repositories, int port) {
        this.repositories = repositories;
        this.port = port;
    }

    /** {@return the kind of an image; empty for any other image} */
    public static Optional<DatabaseImage> of(ImageName image) {
        return Stream.of(values()).filter(kind -> image.is(kind.repositories)).findFirst();
    }

    /** {@return the port of the server in its container} */
    public int port() {
        return port;
    }

    /** {@return the login of the superuser, as the variables of a container describe it} */
    public Login admin(String address, Function<String, Optional<String>> variables) {
        Function<String, Optional<String>> own = ending -> variables
                .apply(name() + ending)
                .or(() -> this == MARIADB ? variables.apply(MYSQL + ending) : Optional.empty());
        if (this == POSTGRES) {
            String user = own.apply("_USER").orElse("postgres");
            return new Login(
                            new DatabaseUrl("jdbc:postgresql://" + address),
                            user,
                            own.apply("_PASSWORD").orElse(""))
                    .to(own.apply("_DB").orElse(user));
        }
        DatabaseUrl url = new DatabaseUrl("jdbc:" + name().toLowerCase(Locale.ROOT) + "://" + address
                + "?allowMultiQueries=true&allowPublicKeyRetrieval=true");
        return new Login(url, "root", own.apply("_ROOT_PASSWORD").orElse(""))
                .to(own.apply("_DATABASE").orElse(""));
    }
}
