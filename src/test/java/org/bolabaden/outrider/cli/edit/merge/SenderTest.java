package org.bolabaden.outrider.cli.edit.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.cli.edit.NodeSpecificSettingsRewriter;
import org.junit.jupiter.api.Test;

class SenderTest {
    private static final String A = "traefik/dynamic/a.yaml";
    private static final String B = "traefik/dynamic/b.yaml";
    private static final String CFG = "haproxy/base.cfg";
    private static final History NONE = new History(List.of(), Map.of());
    private static final Receiver NEW_NODE = new Receiver(Map.of(), Map.of(), List.of(), true);

    private static History afterSending(Map<String, String> files) {
        return new Sender(files, NONE, true).newEditions("1", Set.of(), Set.of());
    }

    private static Translation toSecondNode(String watcher, String givenAddress) {
        return new Translation(
                new NodeSpecificSettingsRewriter(
                        new NodeSpecificSettingsRewriter.Host("one", "10.8.0.1", "", "", "node: one\n"),
                        new NodeSpecificSettingsRewriter.Host("two", "10.8.0.2", givenAddress, "", watcher)),
                List.of("10.8.0.1", "10.8.0.2"),
                !givenAddress.isEmpty());
    }

    private static Sender.Change change(Sender sender, Receiver receiver) {
        return sender.changeOf(
                receiver, toSecondNode("node: two\n", ""), Set.of(), sender.newEditions("2", Set.of(), Set.of()));
    }

    @Test
    void onlyAChangeADeletionOrAnOverwriteMakesAnEdition() {
        History history = afterSending(Map.of(A, "a\n", B, "b\n", CFG, "c\n", "users", "ann\n", "key", "k\n"));
        Sender sender = new Sender(Map.of(A, "a\n", CFG, "c\n", "users", "bob\n"), history, true);

        assertThat(sender.newEditions("2", Set.of(), Set.of(CFG)).index())
                .containsExactly(
                        new Edition("2", List.of("1"), CFG),
                        new Edition("2", List.of("1"), B),
                        new Edition("2", List.of("1"), "users"));
        assertThat(sender.replacedFiles()).containsExactly("users");
    }

    @Test
    void anEditionHasOnlyTheChecksumOfASecret() {
        assertThat(afterSending(Map.of("users", "")).texts())
                .containsOnly(
                        entry("1/users", "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855  -\n"));
    }

    @Test
    void filesAndEditionsGetTheOtherNodesAddresses() {
        Sender sender = new Sender(
                Map.of(CFG, "bind 10.8.0.1:2\n", SharedFiles.TRAEFIK, "ips:\n  - 10.8.0.9  " + NodeLines.MARK + "\n"),
                afterSending(Map.of(CFG, "bind 10.8.0.1:1\n")),
                true);

        Sender.Change change = change(sender, NEW_NODE);

        assertThat(change.plan().merged().get(SharedFiles.TRAEFIK))
                .contains("  - \"10.8.0.1\"", "  - \"10.8.0.2\"")
                .doesNotContain("10.8.0.9");
        assertThat(change.history().texts())
                .contains(entry("1/" + CFG, "bind 10.8.0.2:1\n"), entry("2/" + CFG, "bind 10.8.0.2:2\n"));
    }

    @Test
    void aNodeGetsNoEditionOfAFileThatItDoesNotFollow() {
        Sender sender = new Sender(Map.of(A, "a: 1\n", B, "b: 1\n", CFG, "c\n"), NONE, true);
        Receiver differing = new Receiver(Map.of(A, "a: 2\n", B, "# this node only\n"), Map.of(), List.of(), true);
        Receiver beside = new Receiver(Map.of(), Map.of(), List.of(), false);

        assertThat(change(sender, differing).history().files()).containsExactly(CFG);
        assertThat(change(sender, beside).history().files()).containsExactly(CFG);
        assertThat(change(sender, beside).plan().merged()).containsOnlyKeys(CFG);
    }

    @Test
    void anOfferHasNoEditThatWasMadeSinceTheLastRun() {
        History history = afterSending(Map.of(A, "a\n", B, "b\n", CFG, "c\n", "users", "ann\n", "key", "k\n"));
        Sender sender = new Sender(
                Map.of(A, "later\n", CFG, "c\n", "users", "bob\n", "key", "k\n", "new", "n\n"), history, true);

        assertThat(sender.asOfLastRun(NEW_NODE, Set.of(CFG)).shared())
                .containsOnly(entry(A, "a\n"), entry(B, "b\n"), entry("key", "k\n"));
    }

    @Test
    void aNodeGetsDnsOnceItsPublicAddressIsGiven() {
        Map<String, String> files = Map.of(SharedFiles.WATCHER, "node: one\ndns:\n  address: 198.51.100.1\n");
        History history = afterSending(files);
        Receiver receiver = new Receiver(Map.of(SharedFiles.WATCHER, "node: two\n"), Map.of(), history.index(), true);

        Sender.Change change = new Sender(files, history, true)
                .changeOf(receiver, toSecondNode("node: two\n", "198.51.100.2"), Set.of(), NONE);

        assertThat(change.plan().merged())
                .containsOnly(entry(SharedFiles.WATCHER, "node: two\ndns:\n  address: \"198.51.100.2\"\n"));
    }
}
