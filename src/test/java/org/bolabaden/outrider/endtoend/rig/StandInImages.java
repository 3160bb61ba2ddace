package org.bolabaden.outrider.endtoend.rig;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Imitates the images of the manual's Compose files, as far as the manual shows their responses. */
final class StandInImages {
    /** Acts as Sablier's plugin for Traefik: it has the container started, and shows a page meanwhile. */
    static final String SABLIER_PLUGIN = """
            package plugin

            import ("context"; "net/http")

            type Config struct { SablierURL string; Group string }

            func CreateConfig() *Config { return &Config{} }

            func New(_ context.Context, next http.Handler, config *Config, _ string) (http.Handler, error) {
                return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
                    answer, err := http.Get(config.SablierURL + "/" + config.Group)
                    if err != nil { w.WriteHeader(500); return }
                    answer.Body.Close()
                    if answer.StatusCode == 202 { w.Write([]byte("starting")); return }
                    next.ServeHTTP(w, r)
                }), nil
            }
            """;

    private static final Pattern WORD_START = Pattern.compile("(^|-)[a-z]");

    private final Predicate<String> wake;

    /** @param wake starts a container by its name, and returns false if it ran already */
    StandInImages(Predicate<String> wake) {
        this.wake = wake;
    }

    WebServer.Handler of(JsonNode service) {
        return switch (service.path("image").asText().replaceAll(":.*", "")) {
            case "authelia/authelia" ->
                (request, _) -> request.path().equals("/api/health")
                        ? HttpMessage.answer(200, Map.of(), "")
                        : HttpMessage.answer(302, Map.of("Location", "https://auth.example.org/"), "");
            case "sablierapp/sablier" ->
                (request, _) -> HttpMessage.answer(wake.test(request.path().substring(1)) ? 202 : 200, Map.of(), "");
            case "nginx" -> (_, _) -> HttpMessage.answer(200, Map.of(), "<h1>We will be back soon.</h1>\n");
            default -> (request, _) -> whoami(request);
        };
    }

    /** The image traefik/whoami prints the request with its headers. */
    private static HttpMessage whoami(HttpMessage request) {
        String headers = request.headers().entrySet().stream()
                .map(header -> WORD_START
                                .matcher(header.getKey())
                                .replaceAll(start -> start.group().toUpperCase(Locale.ROOT))
                        + ": " + header.getValue() + "\n")
                .collect(Collectors.joining());
        return HttpMessage.answer(200, Map.of(), request.firstLine() + "\n" + headers);
    }
}
