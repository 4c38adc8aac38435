package io.embeddedcluster.sql.internal.server;

import io.embeddedcluster.internal.engine.process.CleanupMain;
import io.embeddedcluster.internal.engine.process.Janitor;
import io.embeddedcluster.internal.host.live.PortReservation;
import io.embeddedcluster.internal.jvm.SkippedTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** One real server on 127.0.0.1, with new files. It ends at the latest with this JVM. Threading: any thread but an event loop. */
public final class PostgresServer implements AutoCloseable {
    private static final List<String> OF_IMAGE = List.of("--locale=en_US.UTF-8");

    /** ICU needs no locale of the machine. As glibc does, this variant compares punctuation only after all letters. */
    private static final List<String> LIKE_IMAGE =
            List.of("--locale=C.UTF-8", "--locale-provider=icu", "--icu-locale=en-US-u-ka-shifted");

    private static final int FIRST_WITH_ICU = 15;
    private static final List<List<String>> BY_BYTES = List.of(List.of("--locale=C.UTF-8"), List.of("--locale=C"));

    /** initdb takes a second, so each server gets a copy of its files. */
    private static final Map<PostgresPrograms, Map<Setup, Template>> TEMPLATES = new HashMap<>();

    private final PostgresPrograms programs;
    private final Path data;
    private final Path stopAtEnd;
    private final Template template;
    private final PortReservation port;

    /**
     * The choices that the files of a server keep.
     *
     * @param password of the superuser; if it is empty, the server accepts each login
     * @param options of initdb
     */
    public record Setup(String user, String password, List<String> options) {

        private boolean choosesOrder() {
            return options.stream().anyMatch(option -> option.matches("--((no-)?locale|lc-collate|icu-|builtin-).*"));
        }
    }

    private record Template(Path data, List<String> locale) {}

    private PostgresServer(PostgresPrograms programs, Setup setup) throws IOException {
        this.programs = programs;
        data = programs.newFolder();
        // Reference databases#postgresql-without-docker: The server and its data end with the JVM, also after `kill -9`
        // of the JVM or of its process group. A small helper process of the testkit watches the JVM, and cleans up.
        stopAtEnd = Janitor.runAtEnd(programs.stopCommand(data));
        template = template(programs, setup);
        port = PortReservation.forProcess("PostgreSQL", 0);
    }

    /** Starts a server of any release. */
    public static PostgresServer start(Setup setup, List<String> settings) {
        return start(PostgresPrograms.find(major -> true), setup, settings);
    }

    /**
     * Starts a server that has only the database {@code postgres}.
     *
     * @param settings lines of {@code postgresql.conf}
     * @throws UncheckedIOException if the programs refuse a setting
     */
    public static PostgresServer start(PostgresPrograms programs, Setup setup, List<String> settings) {
        try {
            PostgresServer server = new PostgresServer(programs, setup);
            server.launch(settings);
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException("PostgreSQL cannot start: " + e.getMessage(), e);
        }
    }

    // Reference databases#postgresql-without-docker: The server sorts texts as the Docker image would: by bytes for an
    // Alpine image, and otherwise by the locale `en_US.UTF-8`. If your machine lacks this locale, PostgreSQL 15 and
    // newer get the same order from ICU. Older releases then sort by bytes, and the first line that the container
    // prints says so.
    private static synchronized Template template(PostgresPrograms programs, Setup setup) throws IOException {
        Map<Setup, Template> templates = TEMPLATES.computeIfAbsent(programs, first -> new HashMap<>());
        List<List<String>> wanted = new ArrayList<>(List.of(OF_IMAGE));
        if (programs.major() >= FIRST_WITH_ICU && !setup.choosesOrder()) {
            wanted.add(LIKE_IMAGE);
        }
        wanted.addAll(BY_BYTES);
        for (Iterator<List<String>> locales = wanted.iterator(); !templates.containsKey(setup); ) {
            try {
                templates.put(setup, initialize(programs, setup, locales.next()));
            } catch (IOException mayLackLocale) {
                if (!locales.hasNext()) {
                    throw mayLackLocale;
                }
            }
        }
        return Objects.requireNonNull(templates.get(setup));
    }

    private static Template initialize(PostgresPrograms programs, Setup setup, List<String> locale) throws IOException {
        Path data = programs.newFolder().resolve("data");
        List<String> options = new ArrayList<>(List.of(
                "-D",
                data.toString(),
                "-U",
                setup.user(),
                "-E",
                "UTF8",
                "--lc-messages=C",
                "--no-sync",
                "--wal-segsize=1"));
        options.addAll(locale);
        if (!setup.password().isEmpty()) {
            options.addAll(List.of(
                    "--auth=password",
                    "--pwfile="
                            + programs.handOver(Files.writeString(data.resolveSibling("password"), setup.password()))));
        }
        options.addAll(setup.options());
        programs.run("initdb", options);
        return new Template(data, locale);
    }

    // Reference databases#ways-that-stay-open: Connections that `dblink`, `postgres_fdw` or a subscription opens. For
    // them, `localhost:5432` is your machine's own server.
    private void launch(List<String> settings) throws IOException {
        Path log = data.resolve("server.log");
        try (Stream<Path> files = Files.walk(template.data())) {
            for (Path file : files.skip(1).toList()) {
                programs.handOver(Files.copy(file, data.resolve(template.data().relativize(file))));
            }
            List<String> lines = new ArrayList<>(List.of("fsync = off", "max_wal_size = 256MB"));
            lines.addAll(settings);
            lines.addAll(List.of(
                    "listen_addresses = '127.0.0.1'",
                    "port = " + port.address().getPort(),
                    "unix_socket_directories = ''"));
            Files.write(data.resolve("postgresql.conf"), lines, StandardOpenOption.APPEND);
            programs.run("pg_ctl", List.of("start", "-w", "-D", data.toString(), "-l", log.toString()));
            SkippedTime.ownServer(port.address().getPort());
        } catch (IOException e) {
            port.close();
            throw Files.exists(log)
                    ? new IOException(
                            Files.readString(log, StandardCharsets.ISO_8859_1).strip(), e)
                    : e;
        }
    }

    /** {@return the address as {@code host:port}} */
    public String address() {
        return "127.0.0.1:" + port.address().getPort();
    }

    /** {@return the major version, as in 16} */
    public int major() {
        return programs.major();
    }

    /** {@return whether neither this machine nor ICU gives the order of the official image} */
    public boolean sortsByBytes() {
        return BY_BYTES.contains(template.locale());
    }

    @Override
    public void close() {
        try (port) {
            programs.stop(data);
            Files.deleteIfExists(stopAtEnd);
            CleanupMain.delete(data.toFile());
        } catch (IOException e) {
            throw new UncheckedIOException("PostgreSQL cannot stop: " + e.getMessage(), e);
        }
    }
}
