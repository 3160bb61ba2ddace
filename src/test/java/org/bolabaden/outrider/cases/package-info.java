/**
 * Runs the folders in {@code src/test/resources/cases} through the product's pure code. It starts no program, opens no
 * socket and reads no clock.
 */
package org.bolabaden.outrider.cases;
