package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.endtoend.rig.TypedCommand;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The steps of docs/get-started.md, and then the life of applications with data. No step types a command of Outrider's. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(0)
class DataOnTwoHosts {
    private static TwoNodes nodes;
    private static DockerHost first;
    private static DockerHost second;

    @BeforeAll
    static void twoNodes() throws IOException {
        nodes = new TwoNodes();
        first = nodes.first;
        second = nodes.second;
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
    void aPoolFailsOver() throws IOException {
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

    /** The one-off container does not listen, so a request that reached it would fail. */
    @Test
    @Order(2)
    void aSecondCopyACopiedFolderAndAOneOffGetNoWriteAlsoAfterAStopAndAReboot() {
        WrittenSite notes = new WrittenSite(nodes, "notes");
        notes.start(first);
        notes.awaitWrites();

        notes.start(second);
        nodes.save(first, "trial", notes.file());
        nodes.compose(first, "trial", "up -d");
        notes.compose(first, "run -d notes sleep infinity");
        nodes.both.forEach(node -> nodes.awaitWords(node, "outrider status", "outrider forget " + notes.host()));
        assertThat(notes.write()).isEqualTo(20);
        notes.compose(first, "stop notes");
        assertThat(notes.write()).isZero();
        notes.compose(first, "up -d --force-recreate");
        second.crash();
        second.boot();
        notes.awaitWrites();

        notes.assertAllWritesAreOn(first);
        assertThat(notes.writesIn(second, "notes")).isEmpty();
        assertThat(notes.writesIn(first, "trial")).isEmpty();
    }

    @Test
    void afterDownWithVolumesAndUpTheEmptyVolumeIsServed() {
        WrittenSite photos = new WrittenSite(nodes, "photos");
        photos.start(second);
        photos.awaitWrites();

        photos.compose(second, "down -v");
        photos.compose(second, "up -d");

        photos.awaitWrites();
        assertThat(photos.writesIn(second, "photos")).isNotEmpty();
    }

    /** The hosts have one release of PostgreSQL, which stands for both. */
    @Test
    void aPostgresUpgradeIntoANewVolumeIsServed() {
        String before = ManualSection.DATABASE.file();
        nodes.save(first, "db", before);
        nodes.compose(first, "db", "up -d");
        nodes.awaitWords(first, NumberedWrites.sql("db-db-1", "create table writes (id text)"), "CREATE TABLE");
        awaitInserts("before");

        nodes.compose(first, "db", "exec -T db pg_dump -U postgres >/run/dump.sql");
        nodes.compose(first, "db", "down");
        first.sh("docker tag postgres:17 postgres:18");
        nodes.save(first, "db", before.replace("postgres:17", "postgres:18").replace("data:", "data18:"));
        nodes.compose(first, "db", "up -d");
        nodes.awaitWords(first, NumberedWrites.sql("db-db-1", "select 6 * 7"), "42");
        nodes.compose(first, "db", "exec -T db psql -U postgres </run/dump.sql");

        awaitInserts("after");
        assertThat(NumberedWrites.rows(first, "db-db-1")).contains("before", "after");
    }

    private static void awaitInserts(String id) {
        String insert =
                "docker run --rm --add-host db:host-gateway -e PGPASSWORD=choose-a-password -e PGCONNECT_TIMEOUT=3"
                        + " postgres:17 psql -h db -U postgres -c \"insert into writes values ('%s')\"".formatted(id);
        nodes.both.forEach(node -> nodes.awaitWords(node, insert, "INSERT 0 1"));
    }

    /** The move leaves the Redis' volume behind, since it holds only a cache. */
    @Test
    void aProjectWithARedisMovesByTheManual() {
        WrittenSite diary = new WrittenSite(nodes, "diary");
        nodes.save(first, "diary", diary.file().replace("\nvolumes:\n", """

                    depends_on: [cache]
                  cache: {image: stand-in/redis, volumes: [/data]}
                volumes:
                """));
        diary.compose(first, "up -d");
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
    void dockerRolloutsStepsReplaceAContainerWhoseImageHasAVolume() {
        WrittenSite paste = new WrittenSite(nodes, "paste");
        first.sh("docker create --name base nginx:1.31; docker commit -c 'VOLUME /cache' base paste:1; docker rm base");
        nodes.save(first, "paste", paste.file().replace("nginx:1.31", "paste:1"));
        paste.compose(first, "up -d");
        paste.awaitWrites();

        paste.compose(first, "up -d --scale paste=2 --no-recreate");
        awaitAnswers(paste.host(), "paste-paste-1", "paste-paste-2");
        first.sh("docker stop paste-paste-1; docker rm paste-paste-1");

        paste.awaitWrites();
        paste.assertAllWritesAreOn(first);
    }

    @Test
    void blueAndGreenThatSayPoolShareTheClientsUntilBlueIsRemoved() {
        for (String project : List.of("blue", "green")) {
            nodes.save(first, project, Reader.pooledSite().replace("wiki", "shop"));
            nodes.compose(first, project, "up -d");
            awaitAnswers("shop.example.org", "blue-shop-1", project + "-shop-1");
        }

        nodes.compose(first, "blue", "down");

        awaitAnswers("shop.example.org", "green-shop-1");
    }

    /** Waits until each node's clients get all these containers of the first node, and nothing else. */
    private static void awaitAnswers(String host, String... containers) {
        List<String> answers = Stream.of(containers)
                .map(container -> "200 " + servedBy(first, container))
                .toList();
        nodes.both.forEach(node -> nodes.eventually(() -> assertThat(
                        Stream.generate(() -> nodes.hosts.get(node, host)).limit(6))
                .hasSameElementsAs(answers)));
    }
}
