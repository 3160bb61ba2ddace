package org.bolabaden.outrider.core.health.sentinel;

import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.health.sentinel.decision.PrimaryStateFile;
import org.bolabaden.outrider.core.health.sentinel.replies.AttachedReplicas;
import org.bolabaden.outrider.core.health.sentinel.replies.MinReplicas;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.ReplicaInfoReply;
import org.bolabaden.outrider.core.health.sentinel.replies.ReplyParser;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEvent;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelEventParser;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelMasterReply;
import org.bolabaden.outrider.core.health.sentinel.sessions.SentinelFailoverReadiness;
import org.bolabaden.outrider.fuzz.JsonGrammar;
import org.bolabaden.outrider.fuzz.LinesGrammar;
import org.bolabaden.outrider.fuzz.Reading;
import org.bolabaden.outrider.fuzz.Target;

/** What sentinels publish and answer, what Redis servers answer to ROLE and INFO, and what is remembered of both. */
public final class HostileSentinels {
    private HostileSentinels() {}

    /**
     * All of them.
     *
     * @param scratch where files may be written
     */
    public static List<Target> targets(Path scratch) throws IOException {
        Path directory = Files.createDirectories(scratch.resolve("sentinel"));
        return List.of(
                Target.answering("sentinel-events", HostileSentinels::event).by(new LinesGrammar(1, " ")),
                Target.answering("sentinel-answers", HostileSentinels::answers).by(new LinesGrammar(0, " ")),
                Target.refusing("primaries-file", IOException.class, input -> {
                            Path file = Files.write(PrimaryStateFile.in(directory), input);
                            return Reading.of(
                                    !PrimaryStateFile.read(file).services().isEmpty());
                        })
                        .by(new JsonGrammar()));
    }

    /** The channel is the first line, the payload all that comes after it. */
    private static Reading event(byte[] input) {
        String text = Buffer.buffer(input).toString(StandardCharsets.UTF_8);
        int end = text.indexOf('\n');
        String channel = end < 0 ? text : text.substring(0, end);
        Optional<SentinelEvent> event = SentinelEventParser.parse(channel, text.substring(end + 1));
        return Reading.of(event.isPresent());
    }

    /** A word a line: what all kinds of responses are when the client has taken them apart. */
    private static Reading answers(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        List<String> words = List.of(text.split("\n", -1));
        Optional<RedisRole> role = ReplyParser.role(words);
        Optional<Boolean> tilt = ReplyParser.tilt(text);
        Optional<MinReplicas> least = ReplyParser.minReplicas(words);
        List<java.util.Map<String, String>> several = new ArrayList<>();
        for (int from = 0; from < words.size(); from += 10) {
            several.add(ReplyParser.pairs(words.subList(from, Math.min(words.size(), from + 10))));
        }
        int others = ReplyParser.others(several).size();
        boolean replication = ReplicaInfoReply.parse(text).isPresent()
                || !AttachedReplicas.parse(text).addresses().isEmpty();
        Optional<SentinelMasterReply> master =
                ReplyParser.master(ReplyParser.pairs(words), words.subList(0, Math.min(2, words.size())));
        master.ifPresent(reply ->
                SentinelFailoverReadiness.of(reply, ReplyParser.pairs(words), Optional.of(several), several, false));
        return Reading.of(role.isPresent()
                || tilt.isPresent()
                || least.isPresent()
                || master.isPresent()
                || others > 0
                || replication);
    }
}
