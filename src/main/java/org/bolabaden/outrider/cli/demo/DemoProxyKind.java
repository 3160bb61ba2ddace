package org.bolabaden.outrider.cli.demo;

/** The proxy at which clients reach the demo's nodes. The constants are what {@code --proxy} takes. */
public enum DemoProxyKind {
    traefik,
    haproxy
}
