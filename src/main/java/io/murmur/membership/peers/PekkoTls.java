package io.murmur.membership.peers;

import com.typesafe.config.Config;
import io.murmur.transport.tls.node.NodeTls;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;
import org.jspecify.annotations.Nullable;
import scala.Option;

/// Supplies the TLS engines for the connections of Pekko remoting. Certificates are checked during the handshake, so
/// the verification methods have nothing left to do. Thread-safe.
public final class PekkoTls implements SSLEngineProvider {

    private final NodeTls tls;
    private final PlainPeers plainPeers;

    private PekkoTls(NodeTls tls) {
        this.tls = tls;
        this.plainPeers = new PlainPeers(tls);
    }

    /// Returns the setup with which the actor system starts.
    ///
    /// @param tls null if connections between nodes are not encrypted
    public static ActorSystemSetup setup(Config pekko, @Nullable NodeTls tls) {
        ActorSystemSetup setup = ActorSystemSetup.create(BootstrapSetup.create(pekko));
        return tls == null ? setup : setup.and(SSLEngineProviderSetup.create(_ -> new PekkoTls(tls)));
    }

    @Override
    public SSLEngine createServerSSLEngine(String host, int port) {
        return tls.incomingEngineAllowingPlain("to murmur.ports.internal");
    }

    @Override
    public SSLEngine createClientSSLEngine(String host, int port) {
        // While TLS is optional, connect without it to a node that is known not to use it.
        return !tls.isRequired() && plainPeers.contains(host, port)
                ? tls.plainOutgoingEngine(host, port)
                : tls.outgoingEngine(host, port);
    }

    @Override
    public Option<Throwable> verifyClientSession(String host, SSLSession session) {
        return Option.empty();
    }

    @Override
    public Option<Throwable> verifyServerSession(String host, SSLSession session) {
        return Option.empty();
    }
}
