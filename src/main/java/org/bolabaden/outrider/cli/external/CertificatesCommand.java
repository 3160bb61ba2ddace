package org.bolabaden.outrider.cli.external;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Instant;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.features.certificates.CertificatesJson;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code outrider certificates} lists the certificates that the fleet holds and that this node's proxy presents.
 * {@code --renew} forces a new order.
 */
@Command(
        name = "certificates",
        description =
                "Lists the certificates of the fleet and of this node's proxy. Exit code 1 if one is missing, has expired or has another problem.")
public final class CertificatesCommand extends JsonOutputBaseCommand {
    private static final String PATH = "/api/v1/certificates";

    @Option(
            names = "--renew",
            arity = "0..1",
            paramLabel = "NAME",
            description = "Request the certificate for this host name now; without a name, all certificates")
    private @Nullable String renew;

    @Override
    public Integer call() throws Exception {
        if (renew != null) {
            return renew(sidecar(), renew);
        }
        JsonNode response = sidecar().get(PATH);
        CertificatesJson.Listing all = ApiJsonMapper.read(response, CertificatesJson.Listing.class);
        return tell(response, isHealthy(all), terminal -> new CertificatesText(terminal, Instant.now()).print(all));
    }

    private int renew(SidecarClient sidecar, String name) throws IOException {
        JsonNode response = sidecar.post(PATH + "/renewals?name=" + SidecarClient.encode(name));
        CertificatesJson.Renewals begun = ApiJsonMapper.read(response, CertificatesJson.Renewals.class);
        return tell(response, true, terminal -> {
            begun.renewing()
                    .forEach(names -> terminal.say("requesting a new certificate for " + String.join(", ", names)));
            terminal.say("'outrider certificates' shows the result");
        });
    }

    private static boolean isHealthy(CertificatesJson.Listing all) {
        return all.problems().isEmpty()
                && all.certificates().stream()
                        .filter(one -> !one.skipped())
                        .allMatch(one -> one.failure().isEmpty()
                                && one.missingAt().isEmpty()
                                && one.certificate()
                                        .filter(CertificatesJson.Issued::valid)
                                        .isPresent());
    }
}
