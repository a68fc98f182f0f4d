/// Tests of mutual TLS between nodes.
@NullMarked
package io.murmur.transport.tls.node;

import org.jspecify.annotations.NullMarked;
