package org.bolabaden.outrider.features.dns.update;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.settings.DnsSettings.Cloudflare;
import org.bolabaden.outrider.support.observe.KnownSecretsRedactor;
import org.bolabaden.outrider.support.secret.EnvironmentFile;
import org.bolabaden.outrider.support.secret.EnvironmentFile.Value;
import org.bolabaden.outrider.support.secret.SecretFile;

/**
 * Cloudflare's token and the zone's id. They come from {@code token_file}, else the environment, else secrets.env. They
 * are read for each use, so that a replaced token takes effect.
 *
 * @param token the API token, which is never shown
 * @param zone the zone's id; empty if it is not configured
 */
record CloudflareCredentials(String token, Optional<String> zone) {
    static final String TOKEN = "CF_API_TOKEN";
    static final String ZONE = "CF_ZONE_ID";

    private static final int MAX = 65_536;
    private static final Pattern PLAIN_TOKEN = Pattern.compile("[\\x21-\\x7e]{1,1024}");
    private static final Pattern PLAIN_ID = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    /**
     * Reads the token and the zone's id.
     *
     * @throws IOException with a message that names the place but not its content
     */
    static CloudflareCredentials read(Cloudflare settings, Map<String, String> environment) throws IOException {
        EnvironmentFile file = EnvironmentFile.read(settings.secrets(), MAX);
        Optional<Value> zone = value(ZONE, environment, file);
        if (zone.isPresent() && !PLAIN_ID.matcher(zone.get().text()).matches()) {
            throw new IOException(
                    zone.get().place() + ": " + ZONE + " is not the id of a zone, expected letters and digits");
        }
        Optional<Value> token = settings.tokenFile().isPresent()
                ? Optional.of(inFile(settings.tokenFile().get()))
                : value(TOKEN, environment, file);
        if (token.isEmpty()) {
            throw new IOException("there is no API token, expected " + TOKEN + " in the environment or in "
                    + settings.secrets() + ", or dns.token_file");
        }
        if (!PLAIN_TOKEN.matcher(token.get().text()).matches()) {
            throw new IOException(token.get().place() + ": the API token has invalid characters, expected one word");
        }
        KnownSecretsRedactor.ALL.add(token.get().text());
        return new CloudflareCredentials(token.get().text(), zone.map(Value::text));
    }

    private static Optional<Value> value(String name, Map<String, String> environment, EnvironmentFile file)
            throws IOException {
        String variable = environment.getOrDefault(name, "").strip();
        return variable.isEmpty() ? file.value(name) : Optional.of(new Value("the environment", variable));
    }

    private static Value inFile(Path file) throws IOException {
        return new Value(file.toString(), SecretFile.line(file, MAX).strip());
    }

    /** Returns the text with the token removed. */
    String without(String text) {
        return text.replace(token, "…");
    }

    @Override
    public String toString() {
        return "secrets";
    }
}
