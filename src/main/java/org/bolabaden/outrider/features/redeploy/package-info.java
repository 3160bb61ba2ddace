/** Holds a site's requests while its containers are replaced. */
@NullMarked
package org.bolabaden.outrider.features.redeploy;

import org.jspecify.annotations.NullMarked;
