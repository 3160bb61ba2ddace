package org.bolabaden.outrider.features.certificates.order;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.released.StoredFiles;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders of the releases are read whole. */
class OrderStateFilesTest {
    @TempDir
    Path scratch;

    @Test
    void ordersAreReadWhole() throws Exception {
        for (Path file : StoredFiles.released("orders.json")) {
            assertIsReadWhole(Files.readString(file));
        }
    }

    @Test
    void aClaimAndAStuckOrderAreReadWhole() throws Exception {
        assertIsReadWhole("""
                {"node":"birch","authority":"https://ca.test/dir",\
                "thumbprint":"rVD_tp2dwRtebH_aTdPzwiygxONbxk8McjRUjtHcdK8","able":["a.test","b.test"],\
                "claim":{"since":7,"begun":true,"sets":[{"names":"a.test","dns":true}]},\
                "stuck":{"c.test":{"node":"birch","at":5,"count":2,"retry_after":9,"reason":"r","remedy":"m"}},\
                "history":{}}""");
    }

    private void assertIsReadWhole(String content) throws IOException {
        NodeCertificateOrderStatus report =
                NodeCertificateOrderStatusJson.read(content).orElseThrow();
        OrderStateFiles files = new OrderStateFiles(scratch, event -> Assertions.fail(event.toString()));

        files.save(report);

        String copy = Files.readString(scratch.resolve("certificates/orders/orders.json"));
        StoredFiles.assertHasAllValues("orders.json", content, copy);
        assertThat(copy).isEqualTo(NodeCertificateOrderStatusJson.write(report));
        assertThat(files.read(report.remembering(Optional.empty(), Map.of())).history())
                .isEqualTo(report.history());
    }
}
