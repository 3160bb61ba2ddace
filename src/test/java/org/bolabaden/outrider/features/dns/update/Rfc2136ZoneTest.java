package org.bolabaden.outrider.features.dns.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.settings.DnsSettings.RecordType;
import org.bolabaden.outrider.core.config.settings.DnsSettings.Rfc2136;
import org.bolabaden.outrider.features.dns.records.DesiredRecord;
import org.bolabaden.outrider.features.dns.records.DesiredRecords;
import org.bolabaden.outrider.features.dns.records.DnsStatus;
import org.bolabaden.outrider.features.dns.records.RecordKey;
import org.bolabaden.outrider.features.dns.records.RecordOwnerComment;
import org.bolabaden.outrider.features.dns.records.ZoneChange;
import org.bolabaden.outrider.features.dns.records.ZoneChange.Purpose;
import org.bolabaden.outrider.features.dns.records.ZonePlanner;
import org.bolabaden.outrider.features.dns.records.ZoneRecord;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Against real name servers. Each test has names of its own. */
@Tag("slow")
@ParameterizedClass
@EnumSource(NamedServer.Program.class)
class Rfc2136ZoneTest {
    @Parameter
    NamedServer.Program program;

    @TempDir
    static Path directory;

    private static NamedServer named;

    @BeforeParameterizedClassInvocation
    static void start(NamedServer.Program program) throws Exception {
        named = new NamedServer(directory, program, FreePorts.next());
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        named.close();
    }

    private static Rfc2136Zone zone(Optional<Path> key) {
        return new Rfc2136Zone(new Rfc2136(new Endpoint("127.0.0.1", named.port()), "example.org", key), 60);
    }

    private static Rfc2136Zone zone() {
        return zone(Optional.of(named.key()));
    }

    private static ZoneRecord record(String name, String address, int ttl, RecordOwnerComment mark) {
        InetAddress ip = InetAddress.ofLiteral(address);
        return new ZoneRecord(ip.getHostAddress(), new RecordKey(name, RecordType.of(ip)), ip, ttl, false, mark);
    }

    private static void create(Rfc2136Zone zone, ZoneRecord record) throws Exception {
        zone.records(List.of(record.key().name()));
        zone.apply(new ZoneChange.Create(record, Purpose.PUBLISH, "test"));
    }

    @Test
    void recordsAreMadeChangedAndRemovedTogetherWithTheirMarks() throws Exception {
        Rfc2136Zone zone = zone();
        ZoneRecord own = record("*.wild.example.org", "203.0.113.5", 60, RecordOwnerComment.of("node1"));
        ZoneRecord six = record("*.wild.example.org", "2001:db8::5", 60, RecordOwnerComment.of("node1"));
        ZoneRecord other = record("*.wild.example.org", "203.0.113.6", 60, RecordOwnerComment.of("node2"));
        create(zone, own);
        create(zone, six);
        create(zone, other);
        List<ZoneRecord> three = zone.records(List.of("*.wild.example.org"));
        ZoneRecord leaving = record(
                "*.wild.example.org",
                "203.0.113.5",
                60,
                RecordOwnerComment.of("node1").leaving(true));
        zone.apply(new ZoneChange.Update(own, leaving, Purpose.ANNOUNCE, "test"));
        List<ZoneRecord> announced = zone.records(List.of("*.wild.example.org"));
        zone.apply(new ZoneChange.Delete(leaving, Purpose.WITHDRAW, "test"));

        assertThat(three).containsExactlyInAnyOrder(own, six, other);
        assertThat(announced).containsExactlyInAnyOrder(leaving, six, other);
        assertThat(zone.records(List.of("*.wild.example.org"))).containsExactlyInAnyOrder(six, other);
    }

    @Test
    void anAddressAndATtlAreChangedInOneUpdate() throws Exception {
        Rfc2136Zone zone = zone();
        ZoneRecord before = record("move.example.org", "203.0.113.5", 60, RecordOwnerComment.of("node1"));
        ZoneRecord after = record("move.example.org", "203.0.113.9", 120, RecordOwnerComment.of("node1"));
        create(zone, before);
        zone.records(List.of("move.example.org"));
        zone.apply(new ZoneChange.Update(before, after, Purpose.CORRECT, "test"));

        assertThat(zone.records(List.of("move.example.org"))).containsExactly(after);
    }

    @Test
    void ofTwoThatChangeWhatBothHaveReadOneMeetsAConflict() throws Exception {
        Rfc2136Zone one = zone();
        Rfc2136Zone two = zone();
        ZoneRecord mine = record("race.example.org", "203.0.113.1", 60, RecordOwnerComment.of("node1"));
        ZoneRecord yours = record("race.example.org", "203.0.113.2", 60, RecordOwnerComment.of("node2"));
        create(one, mine);
        create(one, yours);
        List<ZoneRecord> seen = one.records(List.of("race.example.org"));
        two.records(List.of("race.example.org"));

        one.apply(new ZoneChange.Delete(mine, Purpose.WITHDRAW, "test"));
        ZoneException late = catchThrowableOfType(
                ZoneException.class, () -> two.apply(new ZoneChange.Delete(yours, Purpose.WITHDRAW, "test")));

        assertThat(late.isConflict()).isTrue();
        assertThat(two.records(List.of("race.example.org"))).containsExactly(yours);
    }

    @Test
    void whatAWildcardAnswersForANameIsNotItsOwn() throws Exception {
        Rfc2136Zone zone = zone();
        create(zone, record("*.star.example.org", "203.0.113.5", 60, RecordOwnerComment.of("node1")));

        assertThat(zone.records(List.of("www.star.example.org"))).isEmpty();
        create(zone, record("www.star.example.org", "203.0.113.5", 60, RecordOwnerComment.of("node1")));
        assertThat(zone.records(List.of("www.star.example.org"))).hasSize(1);
    }

    @Test
    void withoutTheKeyNothingIsTakenAndTheServersWordIsTold() throws Exception {
        Rfc2136Zone zone = zone(Optional.empty());
        zone.records(List.of("nokey.example.org"));
        ZoneRecord record = record("nokey.example.org", "203.0.113.5", 60, RecordOwnerComment.of("node1"));

        ZoneException refused = catchThrowableOfType(
                ZoneException.class, () -> zone.apply(new ZoneChange.Create(record, Purpose.PUBLISH, "test")));

        assertThat(refused)
                .hasMessageContaining(
                        program == NamedServer.Program.KNOT
                                ? "rejects the TSIG key"
                                : "REFUSED: the server denies the request; add allow-update");
    }

    @Test
    void anotherSecretOrNameOfTheKeyIsToldAndNotShown() throws Exception {
        Path secret = directory.resolve("other-secret");
        Files.writeString(secret, "hmac-sha256:outrider-node1:c2VjcmV0LXRoYXQtaXMtYW5vdGhlcg==\n");
        Path name = directory.resolve("other-name");
        Files.writeString(name, "nobody:c2VjcmV0LXRoYXQtaXMtYW5vdGhlcg==\n");

        ZoneException badSecret = catchThrowableOfType(
                ZoneException.class, () -> zone(Optional.of(secret)).records(List.of("key.example.org")));
        ZoneException badName = catchThrowableOfType(
                ZoneException.class, () -> zone(Optional.of(name)).records(List.of("key.example.org")));

        // PowerDNS does not say which.
        boolean vague = program == NamedServer.Program.POWERDNS;
        assertThat(badSecret)
                .hasMessageContaining(vague ? "rejects the TSIG key" : "BADSIG")
                .hasMessageNotContaining("c2Vjcm");
        assertThat(badName)
                .hasMessageContaining(vague ? "rejects the TSIG key" : "BADKEY")
                .hasMessageNotContaining("c2Vjcm");
    }

    @Test
    void anInvalidKeyFileIsReportedByItsPath() throws Exception {
        Path file = Files.writeString(directory.resolve("no-key"), "hello");

        assertThat(catchThrowableOfType(
                        ZoneException.class, () -> zone(Optional.of(file)).records(List.of("key.example.org"))))
                .hasMessageContaining("no-key: no TSIG key, expected what tsig-keygen writes");
        assertThat(catchThrowableOfType(
                        ZoneException.class,
                        () -> zone(Optional.of(directory.resolve("missing"))).records(List.of("key.example.org"))))
                .hasMessageContaining("missing: no such file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"www.spf.example.org", "*.spf.example.org", "www.parked.example.org"})
    void aWildcardOfAnotherTypeIsNotInTheWay(String name) throws Exception {
        ZoneRecord own = record(name, "203.0.113.5", 300, RecordOwnerComment.of("node1"));

        create(zone(), own);

        assertThat(zone().records(List.of(name))).contains(own);
    }

    @Test
    void anAliasStopsItsOwnNameAlone() throws Exception {
        List<String> names = List.of("alias.example.org", "free.example.org");
        Map<RecordKey, DesiredRecord> records = names.stream()
                .collect(Collectors.toMap(
                        name -> new RecordKey(name, RecordType.A),
                        name -> new DesiredRecord.Present(InetAddress.ofLiteral("203.0.113.5"))));

        List<DnsStatus.OfSet> sets = ZoneReconciler.readAndPlan(
                zone(), names, new DesiredRecords("node1", records, 60, false, false, Set.of()), ZonePlanner::plan);

        assertThat(sets).extracting(set -> set.plan().state().word()).containsExactly("refused", "changing");
        assertThat(sets.getFirst().plan().reason()).contains("CNAME");
    }

    private static List<DnsStatus.OfSet> settle(String name, String node, String address) throws Exception {
        DesiredRecord desired = new DesiredRecord.Present(InetAddress.ofLiteral(address));
        DesiredRecords wanted =
                new DesiredRecords(node, Map.of(new RecordKey(name, RecordType.A), desired), 60, false, true, Set.of());
        return new ZoneReconciler(
                        zone(), List.of(name), () -> wanted, ZonePlanner::plan, new RemovedNodeCleanup("", _ -> {}))
                .run();
    }

    @Test
    void aNameGetsNoRecordUntilOneOfItsOwnIsAdoptedAndThenKeepsItsTtl() throws Exception {
        String name = "kept.example.org";
        create(zone(), record(name, "203.0.113.1", 3600, RecordOwnerComment.NONE));

        List<DnsStatus.OfSet> before = settle(name, "node2", "203.0.113.2");
        settle(name, "node1", "203.0.113.1");
        settle(name, "node2", "203.0.113.2");

        assertThat(before.getFirst().plan().reason()).contains("resolves to 203.0.113.1");
        assertThat(zone().records(List.of(name)))
                .extracting(record -> record.ttl() + " " + record.mark().text())
                .containsExactlyInAnyOrder("3600 outrider node=node1 preserve", "3600 outrider node=node2 preserve");
    }
}
