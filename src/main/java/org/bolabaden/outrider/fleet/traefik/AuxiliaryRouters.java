package org.bolabaden.outrider.fleet.traefik;

/** The content of one {@link AuxiliaryRouterFile}, as a value. */
public interface AuxiliaryRouters {

    AuxiliaryRouterFile file();

    /** Returns the file's text, which {@link RouterYamlBuilder} prints. Equal values give equal text. */
    String text();
}
