package io.murmur.backup.migrate.source;

import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.LoginRefused;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.RedisLogin;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A client for one Redis server that keys are imported from. It retries automatically, so it must be used only for
/// commands that are safe to execute twice. Not thread-safe, except for [#connect] and [#waitIfRetryable].
public final class SourceServer implements AutoCloseable {

    /// The read timeout, which equals the default `repl-timeout` of Redis. A primary sends data to its replicas at
    /// least every ten seconds.
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);

    private static final int CONNECT_ATTEMPTS_MAX = 20;
    private static final long RETRY_PAUSE_MILLIS = 500;
    private static final int REPLICA_OFFSET_INDEX = 4;

    /// The error codes of a server that is running a long script or loading its data.
    private static final List<String> TEMPORARY_ERRORS = List.of("BUSY", "LOADING");
    /// The number of retries after such errors. Together they take ten minutes.
    private static final int TEMPORARY_ERROR_ATTEMPTS_MAX = 1_200;

    /// Keeps the replies of a pipeline up to a size limit, and drops the rest.
    private static final class BoundedReplies {

        private final List<Reply> kept = new ArrayList<>();
        private long remainingBytes;
        private boolean isFull;

        BoundedReplies(long bytesMax) {
            this.remainingBytes = bytesMax;
        }

        void add(Reply reply) {
            if (reply instanceof Reply.Bulk bulk) {
                // Check before subtracting, so that the string that crosses the limit is still kept.
                isFull = remainingBytes < 0;
                remainingBytes -= bulk.bytes().length;
            }
            if (!isFull) {
                kept.add(reply);
            }
        }
    }

    private final Address address;
    private final RedisLogin login;
    private final Consumer<String> printLine;
    private @Nullable RedisConnection connection;
    private boolean hasEverReplied;

    /// @param printLine prints one line for the user
    SourceServer(Address address, RedisLogin login, Consumer<String> printLine) {
        this.address = address;
        this.login = login;
        this.printLine = printLine;
    }

    /// Returns a client for another server that uses the same login.
    SourceServer withAddress(Address other) {
        return new SourceServer(other, login, printLine);
    }

    /// Opens a new connection and logs in.
    RedisConnection connect() throws IOException {
        return new RedisConnection(address.host(), address.port(), login, READ_TIMEOUT);
    }

    /// Sends a command and returns its reply, which can be an error.
    ///
    /// @param arguments the name and the arguments of the command, in any form that [Resp#request] accepts
    public Reply call(Object... arguments) throws CommandFailed, InterruptedException {
        return sendPipeline(List.of(Resp.request(arguments))).getFirst();
    }

    /// Sends a command like [#call], but throws [CommandFailed] if the reply is an error.
    public Reply callOrThrow(Object... arguments) throws CommandFailed, InterruptedException {
        return throwIfError(arguments[0].toString(), call(arguments));
    }

    /// Returns the reply, or throws [CommandFailed] if it is an error.
    Reply throwIfError(String command, Reply reply) throws CommandFailed {
        if (!(reply instanceof Reply.Failure failure)) {
            return reply;
        } else if (failure.code().equals("NOAUTH")) {
            throw loginFailure(failure.text());
        } else if (List.of("MOVED", "ASK").contains(failure.code())) {
            throw slotsMovedError();
        }
        throw new CommandFailed(ExitCode.FAILURE, this + " has refused the command " + command + ": " + failure.text());
    }

    /// Returns the failure to report when slots of a Redis Cluster have moved. The import cannot continue, because
    /// the changes of two servers have no common order.
    public CommandFailed slotsMovedError() {
        return new CommandFailed(
                ExitCode.FAILURE, "slots of " + this + " have moved during the import; start again when none moves");
    }

    private CommandFailed loginFailure(String error) {
        return new CommandFailed(
                ExitCode.FAILURE,
                this + " refuses the login; check the user and the password in the URL or in "
                        + SourceUrl.PASSWORD_VARIABLE + ": " + error);
    }

    /// Sends commands as a pipeline. Retries the whole pipeline if the connection is lost or the server is busy.
    List<Reply> sendPipeline(List<Request> requests) throws CommandFailed, InterruptedException {
        return sendPipeline(requests, Long.MAX_VALUE);
    }

    /// Sends commands as a pipeline, with retries, and limits the size of the result. Once the bulk strings in the
    /// replies exceed `bytesMax`, the result ends before the next bulk string.
    List<Reply> sendPipeline(List<Request> requests, long bytesMax) throws CommandFailed, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            List<Reply> replies = sendWithReconnect(requests, bytesMax);
            Reply temporaryError = replies.stream()
                    .filter(reply ->
                            reply instanceof Reply.Failure failure && TEMPORARY_ERRORS.contains(failure.code()))
                    .findFirst()
                    .orElse(null);
            if (temporaryError == null) {
                return replies;
            } else if (!waitIfRetryable(Resp.text(temporaryError), attempt)) {
                // The retries are exhausted. This call throws, because the reply is an error.
                throwIfError(requests.get(replies.indexOf(temporaryError)).text(0), temporaryError);
            }
        }
    }

    /// Decides whether to retry a command after this error. If so, waits before returning true.
    boolean waitIfRetryable(String error, int attempt) throws InterruptedException {
        if (!TEMPORARY_ERRORS.contains(error.split(" ", 2)[0]) || attempt > TEMPORARY_ERROR_ATTEMPTS_MAX) {
            return false;
        } else if (attempt == 1) {
            printLine.accept("Waiting for " + this + ": " + error);
        }
        Pause.millis(RETRY_PAUSE_MILLIS);
        return true;
    }

    private List<Reply> sendWithReconnect(List<Request> requests, long bytesMax)
            throws CommandFailed, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                RedisConnection currentConnection = connection == null ? connect() : connection;
                connection = currentConnection;
                BoundedReplies replies = new BoundedReplies(bytesMax);
                currentConnection.sendPipeline(requests, replies::add);
                hasEverReplied = true;
                return replies.kept;
            } catch (LoginRefused refused) {
                throw loginFailure(String.valueOf(refused.getMessage()));
            } catch (IOException lost) {
                close();
                // If the server has never replied, the address is probably wrong, so retrying would not help.
                if (!hasEverReplied || attempt == CONNECT_ATTEMPTS_MAX) {
                    String advice = login.tls() == null
                            ? "and use rediss:// for TLS"
                            : "--source-authorities, and that it needs no client certificate (tls-auth-clients)";
                    throw new CommandFailed(
                            ExitCode.FAILURE, this + " does not answer; check the address, " + advice + ": " + lost);
                }
                Pause.millis(RETRY_PAUSE_MILLIS);
            }
        }
    }

    /// Lists the libraries of functions with their code. The reply is an error if the server has no such command, or
    /// if the user lacks its permission.
    public Reply listLibraries() throws CommandFailed, InterruptedException {
        return call("FUNCTION", "LIST", "WITHCODE");
    }

    /// Returns a field of `INFO replication`, or an empty string if the server does not report it.
    String replicationField(String name) throws CommandFailed, InterruptedException {
        return Resp.text(callOrThrow("INFO", "replication"))
                .lines()
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }

    /// Returns the replication offset: the number of bytes of changes that the server has produced for replicas.
    public long offset() throws CommandFailed, InterruptedException {
        return offsetIn(callOrThrow("ROLE"));
    }

    static long offsetIn(Reply role) {
        // The position of the offset in the reply to ROLE differs between a primary and a replica.
        return Resp.number(Resp.elements(role).get(isPrimary(role) ? 1 : REPLICA_OFFSET_INDEX), 0);
    }

    /// Returns whether a reply to `ROLE` comes from a primary.
    public static boolean isPrimary(Reply role) {
        return Resp.text(Resp.elements(role).getFirst()).equals("master");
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
