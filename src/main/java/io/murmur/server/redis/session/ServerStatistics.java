package io.murmur.server.redis.session;

import io.murmur.server.redis.statistics.CommandStatistics;
import io.murmur.server.redis.statistics.ErrorStatistics;
import io.murmur.server.redis.statistics.Rate;
import java.util.concurrent.atomic.LongAdder;

/// Counters since the server started. Thread-safe.
public final class ServerStatistics {

    private final LongAdder commands = new LongAdder();
    private final LongAdder errors = new LongAdder();
    private final LongAdder accepted = new LongAdder();
    private final LongAdder rejected = new LongAdder();
    private final LongAdder garbage = new LongAdder();
    private final LongAdder cut = new LongAdder();
    private final LongAdder bytesIn = new LongAdder();
    private final LongAdder bytesOut = new LongAdder();
    private final RefusedSelects refusedSelects = new RefusedSelects();
    private final CommandStatistics byCommand = new CommandStatistics();
    private final ErrorStatistics byError = new ErrorStatistics();
    private final Rate commandRate = new Rate(commands::sum);
    private final Rate inputRate = new Rate(bytesIn::sum);
    private final Rate outputRate = new Rate(bytesOut::sum);

    /// Updates the rates. To be called once a second.
    ///
    /// @param nowNanos monotonic time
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

    /// Commands received.
    public LongAdder commands() {
        return commands;
    }

    /// Commands answered with an error.
    public LongAdder errors() {
        return errors;
    }

    /// Connections accepted.
    public LongAdder accepted() {
        return accepted;
    }

    /// Connections refused because there were too many.
    public LongAdder rejected() {
        return rejected;
    }

    /// Connections closed because they did not speak RESP.
    public LongAdder garbage() {
        return garbage;
    }

    /// Connections closed because the client did not read its replies, or held too much memory.
    public LongAdder cut() {
        return cut;
    }

    /// Programs that wanted a database that is not switched on.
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
