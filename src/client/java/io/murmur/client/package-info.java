/// A client for Murmur that knows the cluster, and whose retries take effect once. Begin with `MurmurClient`.
@NullMarked
package io.murmur.client;

import org.jspecify.annotations.NullMarked;
