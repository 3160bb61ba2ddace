package org.bolabaden.outrider.features.fleet.traefik.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Under which services Traefik counts the requests of a router. */
class CountedServicesTest {
    private final Map<String, List<String>> counted =
            FileConfigParser.read("routes.yaml", """
            http:
              routers:
                split: {rule: "Host(`a.example.org`)", service: split}
                copied: {rule: "Host(`b.example.org`)", service: copied}
              services:
                split: {weighted: {services: [{name: blue, weight: 1}, {name: green, weight: 1}]}}
                copied: {mirroring: {service: blue, mirrors: [{name: green, percent: 100}]}}
                blue: {loadBalancer: {servers: [{url: "http://blue"}]}}
                green: {loadBalancer: {servers: [{url: "http://green"}]}}
            """).http().countedServices();

    @Test
    void aWeightedServiceIsCountedAtItsChildrenToo() {
        assertThat(counted.get("split@file")).containsExactly("split@file", "blue@file", "green@file");
    }

    @Test
    void aMirrorIsNotCounted() {
        assertThat(counted.get("copied@file")).contains("copied@file").doesNotContain("green@file");
    }
}
