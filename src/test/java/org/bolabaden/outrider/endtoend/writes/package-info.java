/**
 * Where clients' writes go when Compose projects run on installed nodes. The applications note the writes that they
 * take, so the verdict depends on nothing that Outrider reports.
 */
package org.bolabaden.outrider.endtoend.writes;
