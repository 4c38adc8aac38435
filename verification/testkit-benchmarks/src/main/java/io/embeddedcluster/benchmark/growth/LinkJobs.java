package io.embeddedcluster.benchmark.growth;

import com.sun.net.httpserver.HttpServer;
import io.embeddedcluster.sql.Sql;
import io.embeddedcluster.sql.SqlLink;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Random;

/** The links to a database and to an HTTP service. PostgreSQL has its own processes, so its time does not count. */
final class LinkJobs {

    private static final int MEBIBYTE = 1 << 20;

    private LinkJobs() {}

    static void sql(Run run) throws Exception {
        World world = CheckJobs.world(run);
        SqlLink link = Sql.postgres(world, "db", "create table shipments (item text)");
        Connection connection = run.own(DriverManager.getConnection(link.jdbcUrl()));
        Statement statement = connection.createStatement();
        statement.execute("set synchronous_commit = off");
        Effects<String> orders = world.effects("orders");
        run.list(i -> "order-" + i).forEach(orders);
        run.each("wire: insert each", i -> statement.execute("insert into shipments values ('order-" + i + "')"));
        run.read("wire: select all", () -> statement.execute("select * from shipments"));
        run.read("`rows(…).values()`", link.rows("select item from shipments")::values);
        run.read(
                "`happenedOnceFor` of rows",
                () -> link.rows("select item from shipments").check().happenedOnceFor(orders));
        run.once(
                "wire: insert all in one statement",
                () -> statement.execute("insert into shipments values " + run.joined("('more-%d')")));
        run.report(world);
    }

    static void httpRequests(Run run) throws Exception {
        World world = CheckJobs.world(run);
        String url = "http://" + world.httpLink("stub", stub(run)).address();
        run.each("wire: get each", i -> Http.get(url + "/orders/" + i));
        run.read("`history().findings()`", world.history()::findings);
        run.report(world);
    }

    static void httpUpload(Run run) throws Exception {
        World world = CheckJobs.world(run);
        String stub = stub(run);
        String http = "http://" + world.httpLink("stub", stub).address();
        String plain = "http://" + world.link("plain", stub).address();
        byte[] binary = new byte[run.count * MEBIBYTE];
        new Random(1).nextBytes(binary);
        byte[] json = ("[" + "{\"item\": \"coat\"},".repeat(run.count * MEBIBYTE / 17) + "{}]")
                .getBytes(StandardCharsets.UTF_8);
        run.read("wire: binary, through an HTTP link", () -> Http.post(http, "application/octet-stream", binary));
        run.read("wire: JSON, through an HTTP link", () -> Http.post(http, "application/json", json));
        run.read("wire: binary, through a plain link", () -> Http.post(plain, "application/octet-stream", binary));
    }

    /** {@return the address of a new service that reads each request, and answers without content} */
    private static String stub(Run run) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_NO_CONTENT, -1);
            exchange.close();
        });
        server.start();
        run.<AutoCloseable>own(() -> server.stop(0));
        return "127.0.0.1:" + server.getAddress().getPort();
    }
}
