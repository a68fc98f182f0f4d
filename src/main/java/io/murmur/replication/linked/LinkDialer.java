package io.murmur.replication.linked;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.features.Feature;
import io.murmur.cluster.linked.Content;
import io.murmur.cluster.linked.Greeting;
import io.murmur.cluster.linked.LinkFault;
import io.murmur.cluster.linked.Probe;
import io.murmur.cluster.linked.RegionHeartbeat;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.config.settings.LinkAddress;
import io.murmur.config.settings.LinkLogin;
import io.murmur.resp.Reply;
import io.murmur.transport.redis.LoginRefused;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.RedisLogin;
import io.murmur.transport.redis.Resp;
import io.murmur.transport.tls.Certificates;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/// Opens connections to linked clusters, and explains why one has failed.
record LinkDialer(LinkLogin login) {

    /// A connection that has carried no reply for this long is given up.
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /// How long a cluster may take to search its replicas for keys, or to decide an epoch.
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(20);

    /// Connects and logs in. The certificates are read each time, so renewed ones apply.
    RedisConnection connect(String url) throws IOException {
        return connect(url, TIMEOUT);
    }

    private RedisConnection connect(String url, Duration timeout) throws IOException {
        LinkAddress address = Objects.requireNonNull(LinkAddress.parse(url));
        SSLContext tls = address.usesTls() ? Certificates.read(login.files()).context() : null;
        return new RedisConnection(
                address.host(), address.port(), new RedisLogin(tls, login.user(), login.password()), timeout);
    }

    /// @throws PlanRefused if the cluster cannot be asked
    Probe probe(String url) {
        try (RedisConnection connection = connect(url, PROBE_TIMEOUT)) {
            Greeting greeting = greetingOf(connection);
            Content content = Content.KEYS;
            if (isZero(connection.call("KV.LINK", "KEYS"))) {
                boolean canTell = Feature.REGION_REBUILD.isAvailableAt(greeting.level());
                content =
                        canTell && isZero(connection.call("KV.LINK", "KEYS", "EVER")) ? Content.UNUSED : Content.EMPTY;
            }
            return new Probe(greeting, content);
        } catch (IOException | MalformedBytes failed) {
            throw refusalOf(url, failed);
        }
    }

    /// @throws PlanRefused if the cluster cannot be asked
    Greeting greet(String url) {
        try (RedisConnection connection = connect(url)) {
            return greetingOf(connection);
        } catch (IOException | MalformedBytes failed) {
            throw refusalOf(url, failed);
        }
    }

    /// Claims the cluster as the source of a rebuild, and returns its greeting after that.
    ///
    /// @throws PlanRefused if the cluster cannot be asked, or cannot decide an epoch
    Greeting claim(String url) {
        try (RedisConnection connection = connect(url, PROBE_TIMEOUT)) {
            Reply reply = connection.call("KV.LINK", "SOURCE");
            if (reply instanceof Reply.Failure failure) {
                throw new PlanRefused("the region at " + url + " cannot be the source now: " + failure.text());
            } else if (reply instanceof Reply.Bulk greeting) {
                return Greeting.decode(greeting.bytes());
            }
            throw new MalformedBytes("its reply is not a greeting");
        } catch (IOException | MalformedBytes failed) {
            throw refusalOf(url, failed);
        }
    }

    private static Greeting greetingOf(RedisConnection connection) throws IOException {
        return Greeting.decode(
                Hello.of(connection.call("KV.LINK", "HELLO", "0")).greeting());
    }

    private static boolean isZero(Reply reply) throws IOException {
        return requireSuccess(reply).equals(Reply.number(0));
    }

    private static PlanRefused refusalOf(String url, Exception failure) {
        return new PlanRefused(explain(url, failure) + ". A link needs the other cluster's murmur.ports.single"
                + (url.startsWith("rediss") ? "" : ", and rediss:// if that requires TLS"));
    }

    /// The reply to `KV.LINK HELLO`.
    ///
    /// @param content the encoded greeting; empty if it has not changed
    record Hello(long wallMillis, Reply.Bulk content) {

        static Hello of(Reply reply) throws IOException {
            List<Reply> parts = Resp.elements(requireSuccess(reply));
            if (parts.size() == 2
                    && parts.get(0) instanceof Reply.Int(var wallMillis)
                    && parts.get(1) instanceof Reply.Bulk content) {
                return new Hello(wallMillis, content);
            }
            throw new MalformedBytes("its reply is not a greeting");
        }

        byte[] greeting() {
            return content.bytes();
        }
    }

    static Reply requireSuccess(Reply reply) throws IOException {
        if (reply instanceof Reply.Failure failure) {
            throw switch (failure.code()) {
                case "NOAUTH" ->
                    new NotAllowed(
                            "it needs a password; set murmur.links.user and murmur.links.password on all nodes of this"
                                    + " cluster");
                case "NOPERM" ->
                    new NotAllowed("the user of murmur.links.user needs the rules allkeys and +kv.link there");
                default ->
                    new IOException(
                            failure.text().contains("unknown command")
                                    ? "it does not know KV.LINK, which needs Murmur 0.7 or later"
                                    : "it has replied " + failure.text());
            };
        }
        return reply;
    }

    /// The other cluster does not let this connection use `KV.LINK`.
    private static final class NotAllowed extends IOException {
        private static final long serialVersionUID = 1;

        NotAllowed(String message) {
            super(message);
        }
    }

    static RegionHeartbeat.Failure failureOf(String url, Exception failure) {
        return new RegionHeartbeat.Failure(
                switch (failure) {
                    case LoginRefused _, NotAllowed _ -> LinkFault.Cause.LOGIN;
                    case SSLException _ -> LinkFault.Cause.TLS;
                    default -> LinkFault.Cause.NETWORK;
                },
                explain(url, failure));
    }

    /// Returns a message for operators.
    static String explain(String url, Exception failure) {
        String reason = switch (failure) {
            case UnknownHostException _ -> "its host name is unknown";
            case ConnectException _ -> "nothing accepts connections there";
            case SocketTimeoutException _ -> "it does not answer";
            case LoginRefused _ ->
                "it has refused murmur.links.user and murmur.links.password (" + failure.getMessage() + ")";
            case SSLException _ ->
                "TLS has failed (" + failure.getMessage()
                        + "); check that this port uses TLS, that its certificate names this host, and that"
                        + " murmur.links.authorities has its authority";
            case EOFException _ -> "it has closed the connection";
            default -> String.valueOf(failure.getMessage());
        };
        // The other side has chosen a part of this text.
        return url + " cannot be used: " + reason.replaceAll("\\p{Cntrl}", " ");
    }
}
