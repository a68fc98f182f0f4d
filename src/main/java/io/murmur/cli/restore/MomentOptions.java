package io.murmur.cli.restore;

import io.murmur.backup.changes.Moment;
import io.murmur.backup.changes.Moments;
import io.murmur.tool.CommandFailed;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The options that choose a moment after a backup.
final class MomentOptions {

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "Restore the state at this time, such as '2027-01-31 14:05', '14:05 UTC' or '10 minutes ago'."
                    + " Needs a change feed. 'latest' is the last state that the target has.")
    private @Nullable String time;

    @Option(
            names = "--before-flush",
            description = "Restore the state just before the last FLUSHDB or FLUSHALL. Needs a change feed.")
    private boolean isBeforeFlush;

    @Option(
            names = "--accept-loss",
            description = "With --at latest: restore what is left, although damage has destroyed later moments.")
    private boolean acceptsLoss;

    /// The wanted moment, and the zone in which to report it.
    record Parsed(Moment moment, ZoneId zone, boolean acceptsLoss) {}

    /// Checks the options, and converts a relative time to an absolute one. Returns null if no moment is wanted.
    ///
    /// @param environment the environment variables
    /// @param nowMillis the present, from which a relative time counts
    @Nullable
    Parsed parse(CommandLine command, Map<String, String> environment, long nowMillis) throws CommandFailed {
        String word = time == null ? "" : time.strip().toLowerCase(Locale.ROOT);
        ZoneId zone = ZoneId.systemDefault();
        if (time != null && isBeforeFlush) {
            throw new ParameterException(command, "Give only one of --at and --before-flush.");
        } else if (word.equals("latest")) {
            return new Parsed(new Moment.Latest(), zone, acceptsLoss);
        } else if (word.equals("now")) {
            return new Parsed(new Moment.Now(nowMillis), zone, acceptsLoss);
        } else if (acceptsLoss) {
            throw new ParameterException(command, "--accept-loss needs --at latest.");
        } else if (time == null) {
            return isBeforeFlush ? new Parsed(new Moment.BeforeLastFlush(), zone, false) : null;
        }
        ZonedDateTime moment =
                Moments.parse(time, Clock.fixed(Instant.ofEpochMilli(nowMillis), zone), environment.get("TZ"));
        return new Parsed(new Moment.At(moment.toInstant().toEpochMilli()), moment.getZone(), false);
    }
}
