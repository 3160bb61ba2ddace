package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.deployment.InstallerHosts.BOOTSTRAP;
import static org.bolabaden.outrider.deployment.InstallerHosts.eventually;

import java.nio.file.Path;
import org.bolabaden.outrider.deployment.InstallerHosts.Host;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The installer's firewall rules on a host whose owner flushes and saves a firewall of their own. */
@Tag("long")
class OwnersFirewallIT {
    private static final String BUNDLE = "/var/lib/bolabaden/bundle/helm-free-deploy";
    private static final String MISSING = "the firewall rules against forged client addresses are not loaded";
    private static final String CAUSES = "outrider status --json 2>/dev/null || true";

    @Test
    void aReceiverIsToldOfFlushedRulesAndTheDropInBringsThemBack(@TempDir Path directory) {
        try (InstallerHosts hosts = new InstallerHosts(directory)) {
            Host host = hosts.up(1);
            host.sh(BOOTSTRAP + " --no-start --nodes 'node1.example.org=10.99.0.11 node2.example.org=10.99.0.12'\n"
                    + """
                    echo 'notify: [{name: phone, alert_after: 1s, ntfy: {url: "http://127.0.0.1:8099/alerts"}}]' >>/etc/bolabaden/watcher.yaml
                    printf 'HTTP/1.0 200 OK\\r\\n\\r\\n' >/run/response
                    socat -v TCP-LISTEN:8099,bind=127.0.0.1,fork,reuseaddr SYSTEM:'timeout 0.5 cat >/dev/null; cat /run/response' &>/run/received &
                    """ + BUNDLE + "/bootstrap.sh --no-input");
            assertThat(host.sh(CAUSES)).contains("node1.example.org").doesNotContain(MISSING);
            assertThat(host.sh("systemd-analyze verify --man=no nftables.service outrider-guard.service"))
                    .doesNotContain("outrider-guard");

            host.sh("nft flush ruleset");
            eventually(() -> assertThat(host.sh(CAUSES)).contains(MISSING));
            eventually(() -> assertThat(host.sh("cat /run/received")).contains(MISSING));

            host.sh(
                    "sed -n 's/^ExecStartPost=-//p' /etc/systemd/system/nftables.service.d/outrider-guard.conf | sh -e");
            eventually(() -> assertThat(host.sh("outrider status || true")).doesNotContain("are not loaded"));

            assertThat(
                            host.sh(
                                    "nft list ruleset >/etc/nftables.conf; outrider uninstall --yes --force; ls /etc/systemd/system"))
                    .contains("/etc/nftables.conf has a copy of the removed rules")
                    .doesNotContain("nftables.service.d");
        }
    }
}
