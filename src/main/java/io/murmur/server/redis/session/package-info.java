/// The state of each client connection, such as its user, database and open transaction, and the counters of the
/// server.
///
/// A [io.murmur.server.redis.session.Session] belongs to one connection. Only the connection's event loop writes it.
/// Other threads, for example for `CLIENT LIST`, may read slightly stale values.
@NullMarked
package io.murmur.server.redis.session;

import org.jspecify.annotations.NullMarked;
