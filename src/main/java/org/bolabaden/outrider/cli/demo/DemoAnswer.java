package org.bolabaden.outrider.cli.demo;

/**
 * What a client of the demo got.
 *
 * @param text the name of the node that served it, or else the error
 */
record DemoAnswer(boolean served, String text) {
    static final DemoAnswer NONE = new DemoAnswer(false, "no answer");
}
