package org.bolabaden.outrider.core.haproxy.socket;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.cfg.BindAddress;
import org.bolabaden.outrider.core.haproxy.cfg.HandWrittenConfigSections;
import org.bolabaden.outrider.core.haproxy.sync.RejectedCommands;
import org.bolabaden.outrider.core.haproxy.traffic.ServerCounters;
import org.bolabaden.outrider.features.outputs.haproxy.files.ConfigErrorParser;
import org.bolabaden.outrider.features.outputs.haproxy.reload.ProxySectionNames;
import org.bolabaden.outrider.fuzz.LinesGrammar;
import org.bolabaden.outrider.fuzz.Output;
import org.bolabaden.outrider.fuzz.Reading;
import org.bolabaden.outrider.fuzz.Target;
import org.bolabaden.outrider.support.events.Event;

/** What HAProxy answers: at its runtime socket, at its master's, and when it is asked to check a file. */
public final class HostileReplies {
    private static final ServerRef SERVER = new ServerRef("redis-main", "node1:6379");

    private HostileReplies() {}

    /** All of them. */
    public static List<Target> targets() {
        return List.of(
                Target.refusing(
                                "haproxy-servers-state",
                                UnreadableReplyException.class,
                                input -> Reading.of(
                                        !ServerState.parse(text(input)).isEmpty()))
                        .by(new LinesGrammar(2, " ")),
                Target.refusing("haproxy-stat", UnreadableReplyException.class, HostileReplies::stat)
                        .by(new LinesGrammar(1, ",")),
                Target.refusing(
                                "haproxy-traffic",
                                UnreadableReplyException.class,
                                input -> Reading.of(!ServerCounters.parse(
                                                text(input).lines().toList())
                                        .isEmpty()))
                        .by(new LinesGrammar(1, ",")),
                Target.refusing("haproxy-names", UnreadableReplyException.class, HostileReplies::names)
                        .by(new LinesGrammar(1, ",")),
                Target.refusing("haproxy-info", UnreadableReplyException.class, HostileReplies::info)
                        .by(new LinesGrammar(0, ": ")),
                Target.refusing(
                                "haproxy-proc",
                                UnreadableReplyException.class,
                                input -> Reading.of(!HaproxyProcessList.parse(text(input))
                                        .pids()
                                        .isEmpty()))
                        .by(new LinesGrammar(1, " ")),
                Target.answering(
                                "haproxy-sess",
                                input -> Reading.of(!Session.parse(text(input)).isEmpty()))
                        .by(new LinesGrammar(0, " ")),
                Target.answering("haproxy-commands", HostileReplies::commands).by(new LinesGrammar(0, " ")),
                Target.answering("haproxy-log", HostileReplies::log).by(new LinesGrammar(0, ":")),
                Target.answering("haproxy-file", HostileReplies::file).by(new LinesGrammar(0, " ")));
    }

    private static String text(byte[] input) {
        return new String(input, StandardCharsets.UTF_8);
    }

    private static Reading stat(byte[] input) throws UnreadableReplyException {
        String response = text(input);
        List<ProxyStats> rows = ProxyStats.parse(response);
        CurrentWorkerSessions.count(response);
        return Reading.of(!rows.isEmpty());
    }

    private static Reading names(byte[] input) throws UnreadableReplyException {
        Set<String> running = ProxySectionNames.running(text(input).lines().toList());
        List<String> missing = ProxySectionNames.defined("frontend a\nbackend redis-main\n").stream()
                .filter(name -> !running.contains(name))
                .toList();
        return Reading.of(missing.size() < 2).telling(missing);
    }

    private static Reading info(byte[] input) throws UnreadableReplyException {
        WorkerInfo info = WorkerInfo.parse(text(input));
        return Reading.taken().telling(info.version());
    }

    /** The replies to a line of commands, each judged by the command that it is the reply to. */
    private static Reading commands(byte[] input) {
        List<RuntimeApiCommand> asked = List.of(
                new RuntimeApiCommand.SetWeight(SERVER, new Weight(1)),
                new RuntimeApiCommand.SetAddress(SERVER, InetAddress.getLoopbackAddress(), 1),
                new RuntimeApiCommand.DeleteServer(SERVER),
                new RuntimeApiCommand.EnableHealth(SERVER),
                new RuntimeApiCommand.HealthUp(SERVER),
                new RuntimeApiCommand.CountSessions(SERVER),
                new RuntimeApiCommand.ShutSessions(SERVER));
        List<Event> events = new ArrayList<>();
        RejectedCommands refusals = new RejectedCommands(events::add);
        boolean accepted = false;
        int at = 0;
        for (String reply : RuntimeSocket.split(text(input))) {
            RuntimeApiCommand command = asked.get(at++ % asked.size());
            RuntimeReply judged = command.parseReply(reply);
            accepted |= judged.accepted();
            if (!judged.accepted()) {
                refusals.refused(command, judged.text());
            }
        }
        return Reading.of(accepted).telling(Output.by(events));
    }

    private static Reading log(byte[] input) {
        List<String> lines = text(input).lines().toList();
        List<String> faults =
                ConfigErrorParser.errors(lines, Map.of(Path.of("/tmp/candidate.cfg"), Path.of("/etc/haproxy.cfg")));
        return Reading.of(faults.isEmpty()).telling(faults);
    }

    /** A file of HAProxy's that a user's template made, or that was there before. */
    private static Reading file(byte[] input) {
        String text = text(input);
        ProxySectionNames.defined(text);
        List<String> lost = HandWrittenConfigSections.lost(text, "");
        BindAddress.parse(text);
        return Reading.of(!lost.isEmpty())
                .telling(Output.by(Event.warn("output_held").reason(String.join(", ", lost))));
    }
}
