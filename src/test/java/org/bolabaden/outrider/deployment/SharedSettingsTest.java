package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts of {@code outrider apply} together with Outrider's steps, on one node's files. */
@Tag("slow")
class SharedSettingsTest {
    @TempDir
    Path root;

    @Test
    void onlyTheSharedLinesAndTheFilesThatTheyNameLeaveTheNode() {
        String shared = NodeEditions.installedIn(root).run("""
                cd $ETC
                echo 'dns: {key_file: /etc/bolabaden/secrets/dns}' >>watcher.yaml
                printf '%s\\n' 'listen a # this node only' ' bind :1 crt /etc/haproxy/a.pem' \\
                    'listen b' ' bind :2 crt /etc/haproxy/certs/' >haproxy/base.cfg
                echo 'file: {directory: /etc/traefik/dynamic} # /etc/traefik/unused' >traefik/traefik.yml
                echo 'basicAuth: {usersFile: /etc/traefik/users}' >traefik/dynamic/a.yaml
                printf '%s\\n' '# this node only' 'usersFile: /etc/traefik/unused' >traefik/dynamic/own.yaml
                mkdir haproxy/certs
                touch secrets/{dns,ca.key} haproxy/{a.pem,certs/b.pem} traefik/{unused,users}
                read_own_settings
                files_in $WORK/here/next
                """);

        assertThat(shared.lines())
                .containsOnly(
                        "watcher.yaml",
                        "secrets/dns",
                        "haproxy/base.cfg",
                        "haproxy/certs/b.pem",
                        "traefik/traefik.yml",
                        "traefik/dynamic/a.yaml",
                        "traefik/dynamic/certificates.yaml",
                        "traefik/users");
    }

    @Test
    void aFileArrivesWithItsModeAndItsBytesWhateverItsName() {
        String arrived = NodeEditions.installedIn(root).run("""
                read_own_settings
                copy_as_other_node
                key=$'traefik/keys/gr\\xc3\\xb6\\xc3\\x9fe + 100%\\xff'
                install -d -m 750 $ETC/traefik/keys
                printf '\\xff\\0\\r' | install -m 640 /dev/stdin "$ETC/$key"
                echo '{directory: /etc/traefik/keys}' >$ETC/traefik/dynamic/a.yaml
                read_own_settings
                prepare_plan $OTHER
                write_plans $OTHER
                grep -caxF "add $key" $OTHER/plan
                cmp {$ETC,$OTHER/merged}/"$key"
                stat -c %a $OTHER/merged/{traefik/keys,"$key"}
                """);

        assertThat(arrived.lines()).containsExactly("1", "750", "640");
    }

    @Test
    void aRollbackNeedsOutriderOnlyToKeepALaterEdit() {
        String undone = NodeEditions.installedIn(root).run("""
                cd $WORK
                printf 'a: 1\\nb: 1\\n' >former
                printf 'a: 2\\nb: 1\\n' >sent
                printf 'a: 2\\nb: 3\\n' >edited
                without_change watcher.yaml edited sent former
                OUTRIDER=false without_change watcher.yaml sent sent former
                OUTRIDER=false without_change watcher.yaml edited sent former || echo rejected
                """);

        assertThat(undone.lines()).containsExactly("a: 1", "b: 3", "a: 1", "b: 1", "rejected");
    }
}
