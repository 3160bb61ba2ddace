package org.bolabaden.outrider.core.health.sentinel.replies;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply.Flag;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What sentinels and servers answer, as it is understood. */
class ReplyParserTest {
    private static final Endpoint OLD = new Endpoint("10.0.0.1", 6379);
    private static final Endpoint NEW = new Endpoint("10.0.0.2", 6379);

    private static Map<String, String> master(String flags, String epoch) {
        return Map.of("ip", OLD.host(), "port", "6379", "flags", flags, "config-epoch", epoch);
    }

    @Test
    void aMasterIsAnAddressAnEpochAndTheFlagsThatMatter() {
        assertThat(ReplyParser.master(master("s_down,o_down,master,disconnected", "7"), List.of()))
                .contains(new SentinelMasterReply(
                        OLD, new Epoch(7), java.util.Set.of(Flag.SUBJECTIVELY_DOWN, Flag.OBJECTIVELY_DOWN)));
    }

    @Test
    void theLeaderOfAFailoverNamesTheNewAddressAtTheNewEpochOnlyWhenAskedForTheAddress() {
        assertThat(ReplyParser.master(master("master,failover_in_progress", "8"), List.of(NEW.host(), "6379")))
                .map(SentinelMasterReply::address)
                .contains(NEW);
        assertThat(ReplyParser.master(master("master", "8"), List.of(NEW.host(), "6379")))
                .map(SentinelMasterReply::address)
                .contains(OLD);
    }

    @Test
    void aMasterWithoutAnAddressOrAnEpochIsIgnored() {
        for (String missing : List.of("ip", "port", "config-epoch")) {
            Map<String, String> fields = new HashMap<>(master("master", "7"));
            fields.remove(missing);
            assertThat(ReplyParser.master(fields, List.of())).as(missing).isEmpty();
        }
        assertThat(ReplyParser.master(master("master", "-1"), List.of())).isEmpty();
    }

    @Test
    void anotherSentinelWithoutAnIdIsLeftOut() {
        String id = "a".repeat(40);
        assertThat(ReplyParser.others(List.of(
                        Map.of("runid", id, "ip", "10.0.0.9", "port", "26379"),
                        Map.of("runid", "", "ip", "10.0.0.8", "port", "26379"))))
                .containsExactly(Map.entry(new SentinelId(id), new Endpoint("10.0.0.9", 26_379)));
    }

    @Test
    void noMoreOthersAreKeptThanAnyFleetHas() {
        List<Map<String, String>> invented = java.util.stream.IntStream.range(0, 1_000)
                .mapToObj(i -> Map.of("runid", "%040x".formatted(i), "ip", "10.0.0.9", "port", "26379"))
                .toList();

        assertThat(ReplyParser.others(invented)).hasSize(64);
    }

    @Test
    void aServerIsMasterOrReplicaOrSaysNothing() {
        assertThat(ReplyParser.role(List.of("master", "3129659", ""))).contains(new RedisRole.Master());
        assertThat(ReplyParser.role(List.of("slave", OLD.host(), "6379", "connected", "3167038")))
                .contains(new RedisRole.Replica(OLD, true));
        assertThat(ReplyParser.role(List.of("slave", OLD.host(), "6379", "connecting", "-1")))
                .contains(new RedisRole.Replica(OLD, false));
        assertThat(ReplyParser.role(List.of("sentinel", ""))).isEmpty();
        assertThat(ReplyParser.role(List.of("slave", OLD.host()))).isEmpty();
    }

    @Test
    void anOffsetCountsOfAPrimaryAndOfAReplicaThatIsConnected() {
        assertThat(ReplyParser.offset(List.of("master", "3129659", ""))).hasValue(3129659);
        assertThat(ReplyParser.offset(List.of("slave", OLD.host(), "6379", "connected", "31")))
                .hasValue(31);
        assertThat(ReplyParser.offset(List.of("slave", OLD.host(), "6379", "sync", "31")))
                .isEmpty();
        assertThat(ReplyParser.offset(List.of("slave", OLD.host(), "6379", "connected")))
                .isEmpty();
        assertThat(ReplyParser.offset(List.of("master", "9".repeat(20)))).isEmpty();
    }

    @Test
    void tiltAndMinReplicasAreReadWhereTheyAreSaid() {
        assertThat(ReplyParser.tilt("# Sentinel\r\nsentinel_masters:1\r\nsentinel_tilt:1\r\n"))
                .contains(true);
        assertThat(ReplyParser.tilt("sentinel_tilt:0\r\n")).contains(false);
        assertThat(ReplyParser.tilt("")).isEmpty();
        assertThat(ReplyParser.minReplicas(List.of("min-replicas-max-lag", "10", "min-replicas-to-write", "1")))
                .contains(new MinReplicas(1, 10));
        assertThat(ReplyParser.minReplicas(List.of("min-replicas-to-write"))).isEmpty();
    }

    @Property
    void whateverIsAnsweredNothingIsThrown(
            @ForAll @Size(max = 12) List<String> words,
            @ForAll String info,
            @ForAll @Size(max = 3) List<String> address) {
        ReplyParser.role(words);
        ReplyParser.offset(words);
        ReplyParser.minReplicas(words);
        ReplyParser.tilt(info);
        ReplyParser.master(ReplyParser.pairs(words), address);
        ReplyParser.others(List.of(ReplyParser.pairs(words)));
        Map<String, String> named = new HashMap<>(master("master", "1"));
        named.put("ip", info);
        ReplyParser.master(named, address);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            failover_in_progress,force_failover       | wait_start     | 7001 | true
            failover_in_progress,o_down               | wait_start     | 7001 | false
            failover_in_progress                      | select_slave   | 7001 | true
            failover_in_progress,force_failover       | wait_promotion | 7002 | false
            failover_in_progress,force_failover       | reconf_slaves  | 7001 | false
            failover_in_progress,coordinated_failover | wait_promotion | 7001 | false
            """)
    void aSentinelReplacesThePrimaryFromItsElectionToThePromotionUnlessItCoordinates(
            String flags, String state, String named, boolean replacing) {
        Map<String, String> fields =
                Map.of("ip", "10.0.0.1", "port", "7001", "config-epoch", "1", "flags", flags, "failover-state", state);

        SentinelMasterReply reply =
                ReplyParser.master(fields, List.of("10.0.0.1", named)).orElseThrow();

        assertThat(reply.flags().contains(SentinelMasterReply.Flag.REPLACING)).isEqualTo(replacing);
    }
}
