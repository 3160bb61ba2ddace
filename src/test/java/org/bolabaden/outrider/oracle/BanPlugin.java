package org.bolabaden.outrider.oracle;

import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Source;

/** A local plugin for Traefik that answers 403 to one client address, as those do that ban addresses or countries. */
final class BanPlugin {
    static final String SETTINGS = "experimental: {localPlugins: {ban: {moduleName: example.org/ban}}}\n";
    static final String MIDDLEWARE = "{plugin: {ban: {address: " + Source.STRANGER.address() + "}}}";

    private static final String DIRECTORY = "plugins-local/src/example.org/ban/";

    private BanPlugin() {}

    static void installOn(FleetNode host) {
        host.write(DIRECTORY + "go.mod", "module example.org/ban\n");
        host.write(DIRECTORY + ".traefik.yml", """
                displayName: Ban
                type: middleware
                import: example.org/ban
                summary: Refuses one address
                testData: {address: 192.0.2.1}
                """);
        host.write(DIRECTORY + "ban.go", """
                package ban

                import (
                    "context"
                    "net/http"
                    "strings"
                )

                type Config struct{ Address string }

                func CreateConfig() *Config { return &Config{} }

                func New(_ context.Context, next http.Handler, config *Config, _ string) (http.Handler, error) {
                    return http.HandlerFunc(func(answer http.ResponseWriter, request *http.Request) {
                        if strings.HasPrefix(request.RemoteAddr, config.Address+":") {
                            answer.WriteHeader(http.StatusForbidden)
                            return
                        }
                        next.ServeHTTP(answer, request)
                    }), nil
                }
                """);
    }
}
