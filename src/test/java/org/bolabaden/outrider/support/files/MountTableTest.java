package org.bolabaden.outrider.support.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class MountTableTest {
    private final MountTable mounts = MountTable.parse(List.of(
            "overlay / overlay rw 0 0",
            "/dev/vda /srv/shared\\040files ext4 rw 0 0",
            "nas:/export /srv/shared\\040files nfs4 rw 0 0",
            "/dev/vda /etc/outrider/services.yaml ext4 ro 0 0"));

    @Test
    void aPathIsOnTheLastFileSystemThatWasMountedNearestAboveIt() {
        assertThat(mounts.isLocal(Path.of("/srv"))).isTrue();
        assertThat(mounts.isLocal(Path.of("/srv/shared files/outrider"))).isFalse();
    }

    @Test
    void aSingleFileThatIsMountedIntoAContainerIsAMountPoint() {
        assertThat(mounts.isMountPoint(Path.of("/etc/outrider/services.yaml"))).isTrue();
        assertThat(mounts.isMountPoint(Path.of("/etc/outrider/watcher.yaml"))).isFalse();
    }
}
