package io.embeddedcluster.toy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.command.CommandLoop;
import io.embeddedcluster.internal.command.LaunchedWorld;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("versions")
class ToyTest {

    private final Toy toy = new Toy(0);

    @AfterEach
    void close() {
        toy.close();
    }

    static String ask(ClusterNode node, String line) throws IOException {
        String[] address = node.address().split(":", 2);
        try (Socket socket = new Socket(address[0], Integer.parseInt(address[1]))) {
            socket.setSoTimeout(1_000);
            socket.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            byte[] answer = new byte[1_000];
            int length = socket.getInputStream().read(answer);
            return length < 0 ? "" : new String(answer, 0, length, StandardCharsets.UTF_8).strip();
        }
    }

    @Test
    void answeredValueSurvivesItsLeader() throws IOException {
        ClusterNode first = toy.leader();
        assertThat(ask(first, "PUT coat red")).isEqualTo("OK");

        first.kill();
        ClusterNode second = toy.leader();

        assertThat(second).isNotEqualTo(first);
        assertThat(ask(second, "GET coat")).isEqualTo("OK coat=red");
        assertThat(toy.check().summary()).isEqualTo("1 values");
    }

    @Test
    void aResponseIsLostAfterTheValueIsStored() throws IOException {
        ClusterNode leader = toy.leader();
        Fault fault = toy.puts(leader).once().dropResponse();

        assertThatThrownBy(() -> ask(leader, "PUT hat blue")).isInstanceOf(SocketTimeoutException.class);
        assertThat(ask(leader, "GET hat")).isEqualTo("OK hat=blue");
        assertThat(fault.timesFired()).isEqualTo(1);
    }

    @Test
    void anIsolatedLeaderIsReplacedAndStoresNothing() throws IOException {
        ClusterNode leader = toy.leader();
        try (Fault split = toy.faults().isolate(leader)) {
            assertThatThrownBy(() -> ask(leader, "PUT scarf green")).isInstanceOf(SocketTimeoutException.class);
            assertThat(split.timesFired()).isPositive();
        }
        assertThatThrownBy(toy::check).hasMessageContaining("no node has confirmed a value");
    }

    @Test
    void theProgramObeysCommands(@TempDir Path directory) {
        try (LaunchedWorld world = new LaunchedWorld().add(new ToyProgram().start(1, false))) {
            CommandLoop loop = new CommandLoop(world.commands());
            assertThat(loop.obey("leader").line()).startsWith("ok toy-");
            assertThat(loop.obey("kill toy-2").line()).isEqualTo("ok");
            assertThat(loop.obey("status").line()).isEqualTo("ok toy-1=up toy-2=down toy-3=up faults=0");
            assertThat(loop.obey("check").line()).startsWith("error the check has compared nothing");
            Path page = directory.resolve("a run.html");
            assertThat(loop.obey("report " + page).line()).isEqualTo("ok " + page);
            assertThat(page).content().startsWith("<!doctype html>");
        }
    }
}
