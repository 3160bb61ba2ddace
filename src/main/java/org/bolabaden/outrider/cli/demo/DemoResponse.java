package org.bolabaden.outrider.cli.demo;

/**
 * What a client of the demo got.
 *
 * @param text the name of the node that served it, or else the error
 */
record DemoResponse(boolean served, String text) {
    static final DemoResponse NONE = new DemoResponse(false, "no answer");
}
