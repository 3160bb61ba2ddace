package org.bolabaden.outrider.endtoend.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.blackbox.Pki;

/** Errors in public DNS, and those that keep the CA from issuing a certificate. */
public final class DnsErrors {
    private static final String PORT_80 = " INPUT -p tcp --dport 80 -s " + Fleet.PUBLIC + "0/24 -j DROP";
    private static final String KEY_FILE = InstalledNode.ETC + "/secrets/dns_key";

    private DnsErrors() {}

    public static List<UserError> all() {
        return List.of(
                UserError.of(
                                "no-record",
                                "acmesh-official/acme.sh/issues/201",
                                owner -> owner.deployUnpublished(UnaryOperator.identity()))
                        .namedBy("no-record.example.org", "no address in DNS")
                        .fixedBy(Remedy.described(
                                "Add a record with the public address of each node|give it an A or AAAA record for each node",
                                (owner, _) -> owner.publish("no-record"))),
                UserError.of("old-server", "acmesh-official/acme.sh/issues/6309", owner -> {
                            owner.whole().setRecords("old-server", List.of(UserErrorFleet.OTHER_SERVER));
                            owner.deployUnpublished(UnaryOperator.identity());
                        })
                        .namedBy("old-server.example.org", UserErrorFleet.OTHER_SERVER)
                        .fixedBy(Remedy.described("(?i)records?\\b", (owner, _) -> owner.publish("old-server"))),
                UserError.of("closed-port", "kbareis/letsEncryptJSS/issues/6", owner -> {
                            firewall(owner, "-I" + PORT_80);
                            owner.afterwards(() -> firewall(owner, "-F INPUT"));
                            owner.deploy();
                        })
                        .namedBy("closed-port.example.org", "port 80")
                        .fixedBy(Remedy.described(
                                "(?i)open .*port 80|port 80 .*open", (owner, _) -> firewall(owner, "-D" + PORT_80))),
                UserError.of("private-authority", "traefik/traefik/issues/5196", owner -> {
                            editWatchers(
                                    owner,
                                    watcher -> watcher.change(tree -> tree.withObjectProperty("certificates")
                                            .remove("ca_file")));
                            owner.deploy();
                        })
                        .namedBy("private-authority.example.org", "certificates.ca_file")
                        .fixedBy(Remedy.described(
                                "certificates\\.(ca_file)", (owner, found) -> trustCa(owner, found.group(1)))),
                UserError.of(
                                "wrong-key",
                                "TechnitiumSoftware/DnsServer/issues/1009",
                                DnsErrors::keepRecordsWithAWrongKey)
                        .namedBy("cannot change or withdraw its public DNS records", "BADKEY")
                        .fixedBy(Remedy.described(
                                "put the key that may update example.org into (\\S+)\\. ",
                                (owner, found) -> writeSecret(owner.node(), found.group(1), rightKey(owner)))));
    }

    private static void firewall(ErringOwner owner, String arguments) {
        owner.fleet().nodes().forEach(node -> Commands.iptables(owner.fleet(), node, arguments));
    }

    static void editWatchers(ErringOwner owner, Consumer<YamlFile> edit) {
        owner.fleet().nodes().forEach(node -> editWatcher(owner, node, edit));
    }

    private static void editWatcher(ErringOwner owner, FleetNode node, Consumer<YamlFile> edit) {
        YamlFile watcher = node.installed().watcher();
        String before = watcher.text();
        owner.afterwards(() -> watcher.edit(_ -> before));
        edit.accept(watcher);
    }

    private static void trustCa(ErringOwner owner, String key) {
        String file = InstalledNode.ETC + "/authority.pem";
        owner.fleet()
                .nodes()
                .forEach(node ->
                        writeSecret(node, file, new YamlFile(owner.whole().caCertificate()).text()));
        editWatchers(owner, watcher -> watcher.add("certificates: {" + key + ": " + file + "}"));
    }

    private static void keepRecordsWithAWrongKey(ErringOwner owner) {
        writeSecret(owner.node(), KEY_FILE, rightKey(owner).replace("\"outrider\"", "\"example.org\""));
        editWatcher(
                owner,
                owner.node(),
                watcher -> watcher.add("""
                dns: {provider: rfc2136, server: '%s:53', zone: example.org, key_file: %s, names: [%s], address: %s}
                """.formatted(
                        PublicDns.ADDRESS, KEY_FILE, owner.host(), owner.node().publicAddress())));
    }

    private static String rightKey(ErringOwner owner) {
        return new YamlFile(owner.whole().dnsKey()).text();
    }

    /** Writes a file of the host that Outrider's group alone may read. */
    public static void writeSecret(FleetNode node, String file, String text) {
        Path written = node.write("secret.txt", text);
        Pki.Programs.Ended ended = Pki.Programs.run(
                node.directory(),
                "install",
                "-m",
                "640",
                "-g",
                "65532",
                written.toString(),
                node.installed().path(file).toString());
        assertThat(ended.exit()).as(ended.text()).isZero();
    }
}
