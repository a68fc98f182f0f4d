/// The path of a message between nodes: `wire` encodes it, `link` carries it, and `tls` manages the certificates.
@NullMarked
package io.murmur.transport;

import org.jspecify.annotations.NullMarked;
