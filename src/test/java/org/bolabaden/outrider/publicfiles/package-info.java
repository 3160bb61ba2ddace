/** Measures the sidecar without a file beside public set-ups of HAProxy, in network namespaces. */
package org.bolabaden.outrider.publicfiles;
