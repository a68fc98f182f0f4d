package io.murmur.server.redis.session;

import io.murmur.server.redis.statistics.CommandStatistics;
import io.murmur.server.redis.statistics.ErrorStatistics;
import io.murmur.server.redis.statistics.Rate;
import java.util.concurrent.atomic.LongAdder;

/// The counters of the Redis server since it started, for `INFO` and metrics. Thread-safe.
public final class ServerStatistics {

    private final LongAdder commands = new LongAdder();
    private final LongAdder errors = new LongAdder();
    private final LongAdder acceptedConnections = new LongAdder();
    private final LongAdder rejectedConnections = new LongAdder();
    private final LongAdder protocolErrors = new LongAdder();
    private final LongAdder evictedConnections = new LongAdder();
    private final LongAdder bytesIn = new LongAdder();
    private final LongAdder bytesOut = new LongAdder();
    private final RefusedSelects refusedSelects = new RefusedSelects();
    private final CommandStatistics byCommand = new CommandStatistics();
    private final ErrorStatistics byError = new ErrorStatistics();
    private final Rate commandRate = new Rate(commands::sum);
    private final Rate inputRate = new Rate(bytesIn::sum);
    private final Rate outputRate = new Rate(bytesOut::sum);

    /// Updates the rates. Must be called once a second.
    ///
    /// @param nowNanos the current monotonic time
    public void sample(long nowNanos) {
        commandRate.sample(nowNanos);
        inputRate.sample(nowNanos);
        outputRate.sample(nowNanos);
    }

    public double commandsPerSecond() {
        return commandRate.perSecond();
    }

    public double bytesInPerSecond() {
        return inputRate.perSecond();
    }

    public double bytesOutPerSecond() {
        return outputRate.perSecond();
    }

    public CommandStatistics byCommand() {
        return byCommand;
    }

    public ErrorStatistics byError() {
        return byError;
    }

    /// Returns the counter of received commands.
    public LongAdder commands() {
        return commands;
    }

    /// Returns the counter of commands that got an error reply.
    public LongAdder errors() {
        return errors;
    }

    /// Returns the counter of accepted connections.
    public LongAdder acceptedConnections() {
        return acceptedConnections;
    }

    /// Returns the counter of connections that were rejected because the connection limit was reached.
    public LongAdder rejectedConnections() {
        return rejectedConnections;
    }

    /// Returns the counter of connections that were closed because the client did not send valid RESP.
    public LongAdder protocolErrors() {
        return protocolErrors;
    }

    /// Returns the counter of connections that were closed because the client did not read its replies or used too
    /// much memory.
    public LongAdder evictedConnections() {
        return evictedConnections;
    }

    /// Returns the clients that tried to select a database that is not enabled.
    public RefusedSelects refusedSelects() {
        return refusedSelects;
    }

    public LongAdder bytesIn() {
        return bytesIn;
    }

    public LongAdder bytesOut() {
        return bytesOut;
    }
}
