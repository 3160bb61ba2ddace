/**
 * Measures whether the phone rings for every outage and for nothing else, beside a plain monitor. One fleet has many
 * sites, so that their rounds of damage or of ordinary life overlap.
 */
package org.bolabaden.outrider.damage.sites;
