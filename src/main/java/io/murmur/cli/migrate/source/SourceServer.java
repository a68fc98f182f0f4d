package io.murmur.cli.migrate.source;

import io.murmur.cli.command.Address;
import io.murmur.cli.command.CommandFailed;
import io.murmur.cli.command.ExitCode;
import io.murmur.cli.process.Pause;
import io.murmur.cli.redis.LoginRefused;
import io.murmur.cli.redis.RedisConnection;
import io.murmur.cli.redis.RedisLogin;
import io.murmur.cli.redis.Words;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One Redis server that keys are imported from, with a connection for commands that are safe to retry. Not
/// thread-safe, except for [#connect].
public final class SourceServer implements AutoCloseable {

    /// The default of `repl-timeout`. A primary sends something to its replicas every ten seconds.
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);

    private static final int ATTEMPTS = 20;
    private static final long PAUSE_MILLIS = 500;
    private static final int REPLICA_OFFSET_AT = 4;

    private final Address address;
    private final RedisLogin login;
    private @Nullable RedisConnection connection;
    private boolean hasAnswered;

    SourceServer(Address address, RedisLogin login) {
        this.address = address;
        this.login = login;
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

    /// Sends commands as a pipeline, and all of them again if the connection is lost.
    List<Reply> exchange(List<Request> requests) throws CommandFailed, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                RedisConnection open = connection == null ? connect() : connection;
                connection = open;
                List<Reply> replies = new ArrayList<>(requests.size());
                open.exchange(requests, replies::add);
                hasAnswered = true;
                return replies;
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
