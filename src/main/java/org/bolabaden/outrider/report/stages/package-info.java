/** Gives the HTTP interface, the watchdogs and operators' commands access to the running stages. It decides nothing. */
@NullMarked
package org.bolabaden.outrider.report.stages;

import org.jspecify.annotations.NullMarked;
