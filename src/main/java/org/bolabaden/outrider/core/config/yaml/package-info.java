/**
 * Reads YAML into trees that keep the position of every value, and decodes the trees by schemas. The same schemas make
 * the JSON Schemas and the reference page. The package does not know what Outrider's keys mean.
 */
@NullMarked
package org.bolabaden.outrider.core.config.yaml;

import org.jspecify.annotations.NullMarked;
