/**
 * Where clients' writes go when Compose projects without any {@code outrider.copies} run on installed nodes. The
 * applications count the writes that each data set takes, so the verdict depends on nothing that Outrider reports.
 */
package org.bolabaden.outrider.endtoend.writes;
