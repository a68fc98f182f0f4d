/// Tests of certificates, and of detecting whether a connection uses TLS.
@NullMarked
package io.murmur.transport.tls;

import org.jspecify.annotations.NullMarked;
