package org.bolabaden.outrider.features.dns.update;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.secret.SecretFile;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TSIGRecord;
import org.xbill.DNS.TextParseException;

/** The key with which updates are signed (TSIG, RFC 8945). */
record TsigKey(TSIG signer) {
    private static final List<String> ALGORITHMS =
            List.of("hmac-sha1", "hmac-sha224", "hmac-sha256", "hmac-sha384", "hmac-sha512");
    private static final Map<Integer, String> ERRORS = Map.of(
            Rcode.BADSIG, "the server rejects the TSIG signature: the secret is wrong (BADSIG)",
            Rcode.BADKEY, "the server does not know the key (BADKEY)",
            Rcode.BADTIME, "the clocks of this node and the server differ too much (BADTIME)",
            Rcode.BADTRUNC, "the server wants a longer signature (BADTRUNC)");
    private static final int MAX = 65_536;
    private static final Pattern LINE =
            Pattern.compile("(?:(hmac-[A-Za-z0-9-]+):)?([A-Za-z0-9._-]+):([A-Za-z0-9+/=]+)");
    private static final Pattern CLAUSE = Pattern.compile("key\\s+\"?([A-Za-z0-9._-]+)\"?\\s*\\{([^}]*)\\}");
    private static final Pattern CLAUSE_ALGORITHM = Pattern.compile("algorithm\\s+\"?([A-Za-z0-9-]+)\"?\\s*;");
    private static final Pattern CLAUSE_SECRET = Pattern.compile("secret\\s+\"?([A-Za-z0-9+/=]+)\"?\\s*;");

    /**
     * Reads a key as tsig-keygen writes it, or in one line.
     *
     * @throws IOException with a message that names the file but not its content
     */
    static TsigKey read(Path file) throws IOException {
        String text = SecretFile.read(file, MAX).strip();
        Matcher line = LINE.matcher(text);
        if (line.matches()) {
            return of(file, line.group(2), Optional.ofNullable(line.group(1)), line.group(3));
        }
        Matcher clause = CLAUSE.matcher(text);
        if (clause.find()) {
            Matcher algorithm = CLAUSE_ALGORITHM.matcher(clause.group(2));
            Matcher secret = CLAUSE_SECRET.matcher(clause.group(2));
            if (secret.find()) {
                return of(
                        file,
                        clause.group(1),
                        algorithm.find() ? Optional.of(algorithm.group(1)) : Optional.empty(),
                        secret.group(1));
            }
        }
        throw new IOException(file + ": no TSIG key, expected what tsig-keygen writes, or [ALGORITHM:]NAME:SECRET");
    }

    private static TsigKey of(Path file, String name, Optional<String> algorithm, String secret) throws IOException {
        String word = algorithm.orElse("hmac-sha256").toLowerCase(Locale.ROOT);
        if (!ALGORITHMS.contains(word)) {
            throw new IOException(file + ": unknown algorithm, expected one of " + String.join(", ", ALGORITHMS));
        }
        try {
            return new TsigKey(new TSIG(
                    TSIG.algorithmToName(word),
                    DnsRecords.name(name),
                    Base64.getDecoder().decode(secret)));
        } catch (IllegalArgumentException notBase64) {
            throw new IOException(file + ": the secret is not in base64", notBase64);
        } catch (TextParseException noName) {
            throw new IOException(file + ": the key's name is no DNS name, expected one such as outrider");
        }
    }

    /** Verifies that the response to a request is signed with this key, and so comes from the server. */
    void verify(Message response, byte[] bytes, Message request) throws IOException {
        TSIGRecord signature = response.getTSIG();
        if (signature == null) {
            throw new IOException("the DNS response is not signed with a TSIG key, so it is not trusted");
        }
        int error = signature.getError();
        if (error != Rcode.NOERROR) {
            throw new IOException(ERRORS.getOrDefault(error, "the server rejects the TSIG signature (" + error + ")"));
        }
        switch (signer.verify(response, bytes, request.getTSIG())) {
            case Rcode.NOERROR -> {}
            case Rcode.BADTIME -> throw new IOException("the clocks of this node and the server differ too much");
            default -> throw new IOException("the answer is not signed with the configured TSIG key");
        }
    }
}
