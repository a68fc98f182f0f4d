package io.murmur.load.target;

import io.murmur.load.codec.Codec;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.meter.ClusterEffort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/// A running cluster of some store, which the load generator can send requests to.
public interface Target extends AutoCloseable {

    String name();

    /// Returns one sentence for the report, with the version, the durability, and the nodes that receive requests.
    String description();

    /// Returns the addresses, which are assigned to connections round-robin.
    List<InetSocketAddress> addresses();

    /// Returns the address for a client that knows only one server. That server accepts writes to all keys.
    default InetSocketAddress primary() throws IOException {
        return addresses().getFirst();
    }

    /// Creates the codec of one new connection.
    Codec codec(InetSocketAddress address, KeySpace space);

    /// Creates a codec whose reads may be served by a single server. The default is [#codec].
    default Codec looseCodec(InetSocketAddress address, KeySpace space) {
        return codec(address, space);
    }

    /// Creates a codec that writes exactly the keys that it is given. The default is [#codec].
    default Codec fillingCodec(InetSocketAddress address, KeySpace space) {
        return codec(address, space);
    }

    /// Returns the work that the servers have done since they started, as far as they report it.
    default ClusterEffort effort() throws IOException {
        return ClusterEffort.UNKNOWN;
    }

    /// Returns the processes whose CPU time is measured, or an empty list if they are unknown.
    List<Long> pids();

    /// Stops everything that was started.
    @Override
    void close() throws IOException;
}
