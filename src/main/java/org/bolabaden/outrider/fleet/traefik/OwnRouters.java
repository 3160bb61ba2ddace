package org.bolabaden.outrider.fleet.traefik;

/** The content of one {@link RouterFile}, as a value. */
public interface OwnRouters {

    RouterFile file();

    /** Returns the file's text, which {@link RouterFileText} prints. Equal values give equal text. */
    String text();
}
