package org.bolabaden.outrider.features.fleet.traefik;

/** The content of one {@link OutriderOwnedRouterFile}, as a value. */
public interface OutriderOwnedRouters {

    OutriderOwnedRouterFile file();

    /** Returns the file's text, which {@link RouterYamlBuilder} prints. Equal values give equal text. */
    String text();
}
