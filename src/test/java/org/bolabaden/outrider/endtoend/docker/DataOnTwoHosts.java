package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.endtoend.rig.TypedCommand;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The steps of docs/get-started.md, and then the same with applications that have data and no label for their copies. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(0)
class DataOnTwoHosts {
    private static TwoNodes nodes;
    private static DockerHost first;
    private static DockerHost second;
    private static WrittenSite notes;

    @BeforeAll
    static void twoNodes() throws IOException {
        nodes = new TwoNodes();
        first = nodes.first;
        second = nodes.second;
        notes = new WrittenSite(nodes, "notes");
        nodes.install("");
    }

    @AfterAll
    static void down() {
        nodes.close();
    }

    private static String servedBy(DockerHost node, String container) {
        return "served by " + node.sh("docker exec " + container + " hostname").strip();
    }

    @Test
    @Order(1)
    void aSiteWithoutDataFailsOver() throws IOException {
        Files.writeString(
                Files.createDirectory(nodes.checkout.directory().resolve("wiki"))
                        .resolve("compose.yaml"),
                ManualSection.START_A_CONTAINER.file());
        assertThat(nodes.reader.follow(first, ManualSection.START_A_CONTAINER).getLast())
                .contains(servedBy(first, "wiki-wiki-1"));
        List<String> steps = ManualSection.FAILOVER.steps();

        nodes.type(first, steps.get(0));
        nodes.awaitWords(first, steps.get(1), "on node2.example.org: healthy");

        assertThat(nodes.type(first, steps.get(2))).contains(servedBy(second, "wiki-wiki-1"));
        nodes.both.forEach(node -> node.sh("docker compose -p wiki down 2>&1"));
    }

    @Test
    @Order(2)
    void theSecondCopyOfASiteWithAVolumeGetsNoWriteAlsoWhileTheFirstIsStopped() {
        notes.start(first, "traefik.http.routers.own.rule: Host(`notes.node1.example.org`)");
        notes.awaitWrites();

        notes.start(second, "traefik.http.routers.own.rule: Host(`notes.node2.example.org`)");
        notes.awaitWrites();
        nodes.both.forEach(node -> nodes.awaitWords(node, "outrider status", "notes_data", "outrider.copies"));
        System.out.print(nodes.tries(second, "outrider status; outrider explain " + notes.host())
                .said());
        notes.compose(first, "stop");
        assertThat(notes.write()).isZero();
        nodes.awaitWords(second, "outrider status", notes.host() + " is down");
        assertThat(notes.write()).isZero();
        notes.compose(first, "start");
        notes.awaitWrites();

        notes.assertAllWritesAreOn(first);
        assertThat(notes.writesIn(second, "notes")).isEmpty();
    }

    @Test
    @Order(3)
    void theRefusedCopyStillServesTheNameOfItsOwnNode() {
        nodes.awaitWords(
                second,
                "/usr/bin/curl -sk -m 5 --resolve notes.node2.example.org:443:10.8.0.2 https://notes.node2.example.org/",
                servedBy(second, "notes-notes-1"));
    }

    @Test
    @Order(4)
    void theSecondCopyOfASiteWithADatabaseGetsNoClientAndItsDatabaseNoRow() {
        String site = ManualSection.START_A_CONTAINER.file().replace("wiki", "shop") + "    depends_on: [db]\n";
        String database = ManualSection.DATABASE.file().replaceFirst("(?s).*\nservices:\n", "");
        for (DockerHost node : nodes.both) {
            nodes.save(node, "shop", site + database.replace(first.address(), node.address()));
            nodes.compose(node, "shop", "up -d");
            nodes.awaitWords(node, NumberedWrites.sql("shop-db-1", "create table writes (id text)"), "CREATE TABLE");
            awaitShopOnTheFirst();
        }
        nodes.awaitWords(second, "outrider status --all", "shop_data", "shop.example.org", "second copy of db");

        nodes.compose(first, "shop", "stop");
        nodes.awaitWords(second, "outrider status --all", "db is down");
        for (DockerHost node : nodes.both) {
            assertThat(nodes.hosts.get(node, "shop.example.org")).doesNotContain("served by");
            assertThat(insertThrough(node)).doesNotContain("INSERT");
        }
        nodes.compose(first, "shop", "start");
        awaitShopOnTheFirst();

        assertThat(NumberedWrites.rows(first, "shop-db-1")).hasSizeGreaterThanOrEqualTo(6);
        assertThat(NumberedWrites.rows(second, "shop-db-1")).isEmpty();
        nodes.both.reversed().forEach(node -> nodes.compose(node, "shop", "down"));
    }

    private static void awaitShopOnTheFirst() {
        for (DockerHost node : nodes.both) {
            nodes.eventually(() -> assertThat(insertThrough(node)).contains("INSERT 0 1"));
            nodes.eventually(
                    () -> assertThat(nodes.hosts.get(node, "shop.example.org")).startsWith("200"));
            assertThat(nodes.hosts.get(node, "shop.example.org")).contains(servedBy(first, "shop-shop-1"));
        }
    }

    private static String insertThrough(DockerHost node) {
        return node.run(
                        "docker run --rm --add-host db:host-gateway -e PGPASSWORD=choose-a-password -e PGCONNECT_TIMEOUT=3"
                                + " postgres:17 psql -h db -U postgres -c \"insert into writes values ('one')\" 2>&1")
                .said();
    }

    @Test
    @Order(5)
    void aCopiedFolderGetsNoWrite() {
        nodes.type(first, "cp -r /srv/notes /srv/trial");
        nodes.compose(first, "trial", "up -d");
        notes.awaitWrites();
        nodes.awaitWords(first, "outrider status --all", "trial");
        notes.awaitWrites();

        notes.assertAllWritesAreOn(first);
        assertThat(notes.writesIn(first, "trial")).isEmpty();
        nodes.compose(first, "trial", "down -v");
    }

    /** The one-off container does not listen, so a request that reached it would fail. */
    @Test
    @Order(6)
    void aOneOffContainerGetsNoClient() {
        notes.compose(first, "run -d --name once notes sleep infinity");

        assertThat(List.of(notes.write(), notes.write(), notes.write())).containsOnly(20);
        first.sh("docker rm -f once");
    }

    @Test
    @Order(7)
    void containersOfOneNodeWithTheSameVolumeShareTheClients() {
        notes.compose(first, "up -d --scale notes=2");

        for (String container : List.of("notes-notes-1", "notes-notes-2")) {
            String answer = servedBy(first, container);
            nodes.eventually(
                    () -> assertThat(nodes.hosts.get(second, notes.host())).contains(answer));
        }
        notes.compose(first, "up -d --scale notes=1");
    }

    @Test
    @Order(8)
    void anUpdateKeepsTheClientsAtTheirData() {
        notes.compose(first, "up -d --force-recreate");
        notes.awaitWrites();

        notes.assertAllWritesAreOn(first);
        assertThat(notes.writesIn(second, "notes")).isEmpty();
    }

    @Test
    @Order(9)
    void aRebootOfTheRefusedCopysHostGivesItNoWrite() {
        second.crash();
        second.boot();
        notes.awaitWrites();
        nodes.awaitWords(second, "outrider status", "notes_data");
        notes.awaitWrites();

        notes.assertAllWritesAreOn(first);
        assertThat(notes.writesIn(second, "notes")).isEmpty();
    }

    /** The site is a new one: a node that had a refused copy in the last ten minutes needs {@code outrider forget}. */
    @Test
    @Order(10)
    void aMoveByTheManualNeedsNoOtherCommand() {
        WrittenSite diary = new WrittenSite(nodes, "diary");
        diary.start(first);
        diary.awaitWrites();

        ManualSection.MOVE_AN_APPLICATION.blocks("console").stream()
                .flatMap(block -> TypedCommand.of(block).stream())
                .forEach(typed -> nodes.type(
                        typed.machine().equals("node1") ? first : second,
                        typed.command().replace("10.8.0.3", second.address()).replace("notes", "diary")));
        diary.awaitWrites();

        diary.assertAllWritesAreOn(second);
    }

    @Test
    @Order(11)
    void anEmptyVolumeGetsNoWriteUntilTheOwnerForgetsTheOldOne() {
        WrittenSite photos = new WrittenSite(nodes, "photos");
        photos.start(second);
        photos.awaitWrites();

        photos.compose(second, "down -v");
        photos.compose(second, "up -d");

        assertThat(photos.write()).isZero();
        nodes.awaitWords(second, "outrider status --all", "photos_data", "outrider forget");
        System.out.print(nodes.tries(second, "outrider status --all").said());
        assertThat(photos.write()).isZero();
        assertThat(photos.writesIn(second, "photos")).isEmpty();

        nodes.type(second, "sudo outrider forget " + photos.host());
        photos.awaitWrites();
        assertThat(photos.writesIn(second, "photos")).isNotEmpty();
    }
}
