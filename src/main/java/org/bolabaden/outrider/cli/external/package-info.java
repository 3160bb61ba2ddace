/** The commands that the help lists under "Certificates, DNS and notifications", with what only they use. */
@NullMarked
package org.bolabaden.outrider.cli.external;

import org.jspecify.annotations.NullMarked;
