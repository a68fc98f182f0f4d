package io.murmur.backup.migrate.source;

import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Pause;
import io.murmur.tool.redis.LoginRefused;
import io.murmur.tool.redis.RedisConnection;
import io.murmur.tool.redis.RedisLogin;
import io.murmur.tool.redis.Words;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One Redis server that keys are imported from, with a connection for commands that are safe to retry. Not
/// thread-safe, except for [#connect] and [#waitsAfter].
public final class SourceServer implements AutoCloseable {

    /// The default of `repl-timeout`. A primary sends something to its replicas every ten seconds.
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);

    private static final int ATTEMPTS = 20;
    private static final long PAUSE_MILLIS = 500;
    private static final int REPLICA_OFFSET_AT = 4;

    /// The codes of a server that runs a long script, or loads its data.
    private static final List<String> TEMPORARY = List.of("BUSY", "LOADING");
    /// Ten minutes.
    private static final int TEMPORARY_ATTEMPTS = 1_200;

    /// Keeps the first replies of a pipeline.
    private static final class BoundedReplies {

        private final List<Reply> kept = new ArrayList<>();
        private long bytesLeft;
        private boolean isFull;

        BoundedReplies(long bytesMax) {
            this.bytesLeft = bytesMax;
        }

        void add(Reply reply) {
            if (reply instanceof Reply.Bulk bulk) {
                isFull = bytesLeft < 0;
                bytesLeft -= bulk.bytes().length;
            }
            if (!isFull) {
                kept.add(reply);
            }
        }
    }

    private final Address address;
    private final RedisLogin login;
    private final Consumer<String> say;
    private @Nullable RedisConnection connection;
    private boolean hasAnswered;

    /// @param say prints a line
    SourceServer(Address address, RedisLogin login, Consumer<String> say) {
        this.address = address;
        this.login = login;
        this.say = say;
    }

    /// Another server with the same login.
    SourceServer at(Address other) {
        return new SourceServer(other, login, say);
    }

    /// A new connection that has logged in.
    RedisConnection connect() throws IOException {
        return new RedisConnection(address.host(), address.port(), login, READ_TIMEOUT);
    }

    /// Sends a command. The words are those of [Words#request].
    public Reply ask(Object... words) throws CommandFailed, InterruptedException {
        return exchange(List.of(Words.request(words))).getFirst();
    }

    /// Like [#ask], but an error is a failure.
    public Reply require(Object... words) throws CommandFailed, InterruptedException {
        return required(words[0].toString(), ask(words));
    }

    /// Returns the reply unless it is an error.
    Reply required(String command, Reply reply) throws CommandFailed {
        if (!(reply instanceof Reply.Failure failure)) {
            return reply;
        } else if (failure.code().equals("NOAUTH")) {
            throw loginFailure(failure.text());
        } else if (List.of("MOVED", "ASK").contains(failure.code())) {
            throw slotsMoved();
        }
        throw new CommandFailed(ExitCode.FAILURE, this + " has refused the command " + command + ": " + failure.text());
    }

    /// The failure when slots of a Redis Cluster move, after which the changes of two servers have no common order.
    public CommandFailed slotsMoved() {
        return new CommandFailed(
                ExitCode.FAILURE, "slots of " + this + " have moved during the import; start again when none moves");
    }

    private CommandFailed loginFailure(String error) {
        return new CommandFailed(
                ExitCode.FAILURE,
                this + " refuses the login; check the user and the password in the URL or in "
                        + SourceUrl.PASSWORD_VARIABLE + ": " + error);
    }

    /// Sends commands as a pipeline, and all of them again if the connection is lost or the server is busy.
    List<Reply> exchange(List<Request> requests) throws CommandFailed, InterruptedException {
        return exchange(requests, Long.MAX_VALUE);
    }

    /// The same, but once the strings in the replies exceed `bytesMax`, the result ends before the next string.
    List<Reply> exchange(List<Request> requests, long bytesMax) throws CommandFailed, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            List<Reply> replies = send(requests, bytesMax);
            Reply temporary = replies.stream()
                    .filter(reply -> reply instanceof Reply.Failure failure && TEMPORARY.contains(failure.code()))
                    .findFirst()
                    .orElse(null);
            if (temporary == null) {
                return replies;
            } else if (!waitsAfter(Words.text(temporary), attempt)) {
                required(requests.get(replies.indexOf(temporary)).text(0), temporary);
            }
        }
    }

    /// Pauses and returns true if a command with this error should be sent again.
    boolean waitsAfter(String error, int attempt) throws InterruptedException {
        if (!TEMPORARY.contains(error.split(" ", 2)[0]) || attempt > TEMPORARY_ATTEMPTS) {
            return false;
        } else if (attempt == 1) {
            say.accept("Waiting for " + this + ": " + error);
        }
        Pause.millis(PAUSE_MILLIS);
        return true;
    }

    private List<Reply> send(List<Request> requests, long bytesMax) throws CommandFailed, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                RedisConnection open = connection == null ? connect() : connection;
                connection = open;
                BoundedReplies replies = new BoundedReplies(bytesMax);
                open.exchange(requests, replies::add);
                hasAnswered = true;
                return replies.kept;
            } catch (LoginRefused refused) {
                throw loginFailure(String.valueOf(refused.getMessage()));
            } catch (IOException lost) {
                close();
                if (!hasAnswered || attempt == ATTEMPTS) {
                    String advice = login.tls() == null
                            ? "and use rediss:// for TLS"
                            : "--source-authorities, and that it needs no client certificate (tls-auth-clients)";
                    throw new CommandFailed(
                            ExitCode.FAILURE, this + " does not answer; check the address, " + advice + ": " + lost);
                }
                Pause.millis(PAUSE_MILLIS);
            }
        }
    }

    /// A field of `INFO replication`; empty if the server does not tell it.
    String replicationField(String name) throws CommandFailed, InterruptedException {
        return Words.text(require("INFO", "replication"))
                .lines()
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }

    /// How many bytes of changes the server has produced for replicas.
    public long offset() throws CommandFailed, InterruptedException {
        return offsetIn(require("ROLE"));
    }

    static long offsetIn(Reply role) {
        return Words.number(Words.elements(role).get(isPrimary(role) ? 1 : REPLICA_OFFSET_AT), 0);
    }

    /// Whether a reply of `ROLE` is that of a primary.
    public static boolean isPrimary(Reply role) {
        return Words.text(Words.elements(role).getFirst()).equals("master");
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }

    @Override
    public String toString() {
        return "Redis at " + address;
    }
}
