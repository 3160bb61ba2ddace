package org.bolabaden.outrider.features.dns.update;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.features.dns.records.RecordOwnerComment;
import org.bolabaden.outrider.features.dns.records.ZoneRecord;
import org.bolabaden.outrider.fuzz.DnsGrammar;
import org.bolabaden.outrider.fuzz.Hostile;
import org.bolabaden.outrider.fuzz.JsonGrammar;
import org.bolabaden.outrider.fuzz.Reading;
import org.bolabaden.outrider.fuzz.Target;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.xbill.DNS.Message;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/** What the keepers of a zone answer, what stands in it, and the files with our keys. */
public final class HostileProviders {
    private static final CloudflareCredentials SECRETS = new CloudflareCredentials(Hostile.SECRET, Optional.empty());

    private HostileProviders() {}

    /**
     * All of them.
     *
     * @param scratch where files may be written
     */
    public static List<Target> targets(Path scratch) throws IOException {
        Path directory = Files.createDirectories(scratch.resolve("dns"));
        Path key = Files.writeString(directory.resolve("own.key"), "hmac-sha256:k:" + Hostile.SECRET);
        TsigKey own = TsigKey.read(key);
        return List.of(
                Target.refusing("cloudflare", ZoneException.class, HostileProviders::cloudflare)
                        .by(new JsonGrammar())
                        .keepingSecret(),
                Target.refusing("rfc2136", IOException.class, input -> message(own, input))
                        .by(new DnsGrammar(false)),
                Target.refusing("tsig-file", IOException.class, input -> {
                            Path file = Files.write(directory.resolve("other.key"), input);
                            return Reading.taken().telling(TsigKey.read(file).toString());
                        })
                        .keepingSecret(),
                Target.refusing("secrets-file", IOException.class, input -> secrets(directory, input))
                        .keepingSecret(),
                Target.answering(
                        "dns-mark",
                        input -> Reading.of(RecordOwnerComment.read(new String(input, StandardCharsets.UTF_8))
                                .node()
                                .isPresent())));
    }

    /** The first byte is part of the status; the others are the body. */
    private static Reading cloudflare(byte[] input) throws ZoneException {
        int status =
                input.length == 0 ? 200 : List.of(200, 200, 404, 429, 500, 403).get(input.length % 6);
        String body = new String(input, StandardCharsets.UTF_8);
        JsonNode response =
                CloudflareResponseParser.parse(new VertxHttpClient.Response(status, Optional.of(body), body), SECRETS);
        List<String> told = new ArrayList<>();
        for (JsonNode one : response.path("result")) {
            CloudflareResponseParser.record(one).map(ZoneRecord::toString).ifPresent(told::add);
        }
        return Reading.taken().telling(told.subList(0, Math.min(told.size(), 100)));
    }

    private static Reading message(TsigKey own, byte[] input) throws IOException {
        Message response = NameServerClient.read(input);
        for (Record record : response.getSection(Section.ANSWER)) {
            RecordOwnerComment.read(DnsRecords.text(record));
        }
        try {
            own.verify(response, input, new Message());
            return Reading.taken();
        } catch (IOException unsigned) {
            return Reading.taken().telling(String.valueOf(unsigned.getMessage()));
        }
    }

    private static Reading secrets(Path directory, byte[] input) throws IOException {
        Path file = Files.write(directory.resolve("secrets.env"), input);
        DnsSettings.Cloudflare settings =
                new DnsSettings.Cloudflare(URI.create("https://api.example"), Optional.empty(), Optional.empty(), file);
        CloudflareCredentials.read(settings, Map.of());
        return Reading.taken();
    }
}
