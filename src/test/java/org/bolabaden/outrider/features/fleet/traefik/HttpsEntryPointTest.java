package org.bolabaden.outrider.features.fleet.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** At which entry point Outrider's routers get copies with TLS. */
class HttpsEntryPointTest {
    private static TraefikConfig traefik(String entryPoints) {
        TraefikConfigTree all = FileConfigParser.yaml("{" + entryPoints + "}");
        return new TraefikConfig(
                all.keys().stream().collect(Collectors.toMap(name -> name, name -> new EntryPoint(name, all.at(name)))),
                TraefikConfig.EMPTY.http(),
                TraefikConfig.EMPTY.tcp(),
                Map.of(),
                List.of(),
                Optional.empty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            web: {address: ':80'}, websecure: {address: ':8443'}                    | websecure
            http: {address: ':80'}, https: {address: ':443'}                        | https
            inner: {address: '10.0.0.1:443'}, outer: {address: '198.51.100.1:443'}  | outer
            web: {address: ':80'}                                                   |
            websecure: {address: ':443', http: {tls: {options: staff@file}}}        |
            websecure: {address: ':443', aNewKey: true}                             |
            web: {address: ':80', asDefault: true}, websecure: {address: ':443'}    |
            """)
    void onlyWhereTheyListenAlreadyAndLoseNothing(String entryPoints, String expected) {
        assertThat(HttpsEntryPoint.of(traefik(entryPoints), NodeSettings.Traefik.DEFAULT)
                        .map(HttpsEntryPoint::entryPoint))
                .isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void nowhereIfTheSettingsKeepThemToPlainHttp() {
        NodeSettings.Traefik plain = new NodeSettings.Traefik(
                Optional.of("web"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty(),
                List.of());

        assertThat(HttpsEntryPoint.of(traefik("web: {address: ':80'}, websecure: {address: ':443'}"), plain))
                .isEmpty();
    }
}
