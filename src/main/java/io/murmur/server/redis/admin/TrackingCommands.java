package io.murmur.server.redis.admin;

import io.murmur.machine.Value;
import io.murmur.messaging.tracking.Reader;
import io.murmur.messaging.tracking.Tracking;
import io.murmur.messaging.tracking.TrackingOptions;
import io.murmur.messaging.tracking.TrackingOptions.Mode;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.SessionDirectory;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Implements the commands for client-side caching: `CLIENT TRACKING`, `CLIENT CACHING`, `CLIENT TRACKINGINFO` and
/// `CLIENT GETREDIR`. They use the error messages of Redis.
public final class TrackingCommands {

    /// The maximum memory for the prefixes of one connection. Each prefix counts as its length plus
    /// [#PREFIX_OVERHEAD_BYTES].
    private static final int PREFIX_BYTES_MAX = 64 << 10;

    private static final int PREFIX_OVERHEAD_BYTES = 200;

    private static final String DISABLE_FIRST_HINT =
            " before disabling tracking for this client, and then re-enabling it with a different mode.";

    /// The parsed arguments of `CLIENT TRACKING`. They may still contradict each other.
    private static final class ParsedArguments {
        private final Set<Mode> modes = EnumSet.noneOf(Mode.class);
        private final List<Value> prefixes = new ArrayList<>();
        private boolean skipsOwnWrites;
        private @Nullable Session redirectTarget;
    }

    private final Tracking tracking;
    private final SessionDirectory sessions;

    public TrackingCommands(Tracking tracking, SessionDirectory sessions) {
        this.tracking = tracking;
        this.sessions = sessions;
    }

    /// Registers the handlers of these commands in `registry`.
    public void registerIn(CommandRegistry registry) {
        registry.serveExclusively("CLIENT TRACKING", this::tracking)
                .serve("CLIENT CACHING", TrackingCommands::handleCaching)
                .serve("CLIENT TRACKINGINFO", TrackingCommands::handleTrackingInfo)
                .serve(
                        "CLIENT GETREDIR",
                        call -> call.answer(Reply.number(call.session().redirectTargetId())));
    }

    private void tracking(Call call) {
        Session session = call.session();
        ParsedArguments parsed = parse(call.request());
        if (call.request().is(2, "ON")) {
            // A `Reader` is the tracking state of a connection. It is null while tracking is off.
            Reader reader = session.reader();
            TrackingOptions options = optionsOf(parsed, reader == null ? null : reader.options());
            call.await(tracking.prepare(), _ -> {
                session.track(tracking, options, parsed.redirectTarget == null ? session : parsed.redirectTarget);
                call.answer(Replies.OK);
            });
        } else if (call.request().is(2, "OFF")) {
            session.stopTracking();
            call.answer(Replies.OK);
        } else {
            throw Arguments.syntaxError();
        }
    }

    private ParsedArguments parse(Request request) {
        ParsedArguments parsed = new ParsedArguments();
        // The options follow `CLIENT TRACKING ON|OFF`.
        int nextIndex = 3;
        while (nextIndex < request.size()) {
            int optionIndex = nextIndex++;
            if (request.is(optionIndex, "REDIRECT") && nextIndex < request.size()) {
                require(parsed.redirectTarget == null, "A client can only redirect to a single other client");
                parsed.redirectTarget = sessions.find(request.number(nextIndex++));
                require(parsed.redirectTarget != null, "The client ID you want redirect to does not exist");
            } else if (request.is(optionIndex, "PREFIX") && nextIndex < request.size()) {
                parsed.prefixes.add(Value.ofOwned(request.bytesAt(nextIndex++)));
            } else if (request.is(optionIndex, "NOLOOP")) {
                parsed.skipsOwnWrites = true;
            } else {
                parsed.modes.add(Stream.of(Mode.BCAST, Mode.OPTIN, Mode.OPTOUT)
                        .filter(mode -> request.is(optionIndex, mode.name()))
                        .findFirst()
                        .orElseThrow(Arguments::syntaxError));
            }
        }
        return parsed;
    }

    /// Validates the arguments and converts them to tracking options.
    ///
    /// @param currentOptions the current options of the connection, or null if tracking is off
    private static TrackingOptions optionsOf(ParsedArguments parsed, @Nullable TrackingOptions currentOptions) {
        boolean isBroadcast = parsed.modes.contains(Mode.BCAST);
        require(isBroadcast || parsed.prefixes.isEmpty(), "PREFIX option requires BCAST mode to be enabled");
        require(
                currentOptions == null || (currentOptions.mode() == Mode.BCAST) == isBroadcast,
                "You can't switch BCAST mode on/off" + DISABLE_FIRST_HINT);
        require(
                parsed.modes.size() <= 1,
                isBroadcast
                        ? "OPTIN and OPTOUT are not compatible with BCAST"
                        : "You can't specify both OPTIN mode and OPTOUT mode");
        Mode mode = parsed.modes.stream().findFirst().orElse(Mode.DEFAULT);
        require(
                currentOptions == null
                        || currentOptions.mode() == mode
                        || currentOptions.mode() == Mode.DEFAULT
                        || mode == Mode.DEFAULT,
                "You can't switch OPTIN/OPTOUT mode" + DISABLE_FIRST_HINT);
        List<Value> prefixes = isBroadcast
                ? mergePrefixes(currentOptions == null ? List.of() : currentOptions.prefixes(), parsed.prefixes)
                : List.of();
        return new TrackingOptions(
                mode, parsed.redirectTarget == null ? 0 : parsed.redirectTarget.id(), parsed.skipsOwnWrites, prefixes);
    }

    /// Returns the existing and the added prefixes together, after checking their size and that none overlap. If no
    /// prefix is added, the empty prefix is added, which matches every key.
    private static List<Value> mergePrefixes(List<Value> existing, List<Value> added) {
        Set<Value> merged = new TreeSet<>(existing);
        merged.addAll(added.isEmpty() ? List.of(Value.EMPTY) : added);
        long bytes = Stream.concat(existing.stream(), added.stream())
                .mapToLong(prefix -> PREFIX_OVERHEAD_BYTES + prefix.length())
                .sum();
        require(
                bytes <= PREFIX_BYTES_MAX,
                "the prefixes of a connection are limited to " + PREFIX_BYTES_MAX
                        + " bytes; each prefix counts as its length plus " + PREFIX_OVERHEAD_BYTES);
        for (int i = 0; i < added.size(); i++) {
            requireNoOverlap(added.get(i), existing, "an existing");
            requireNoOverlap(added.get(i), added.subList(i + 1, added.size()), "another provided");
        }
        return List.copyOf(merged);
    }

    private static void requireNoOverlap(Value prefix, List<Value> others, String kind) {
        for (Value other : others) {
            if (TrackingOptions.startsWith(prefix, other) || TrackingOptions.startsWith(other, prefix)) {
                throw new CommandError("Prefix '" + prefix + "' overlaps with " + kind + " prefix '" + other
                        + "'. Prefixes for a single client must not overlap.");
            }
        }
    }

    private static void handleCaching(Call call) {
        Reader reader = call.session().reader();
        if (reader == null) {
            throw new CommandError("CLIENT CACHING can be called only when the client is in tracking mode with OPTIN"
                    + " or OPTOUT mode enabled");
        }
        Mode mode = reader.options().mode();
        if (call.request().is(2, "YES")) {
            require(mode == Mode.OPTIN, "CLIENT CACHING YES is only valid when tracking is enabled in OPTIN mode.");
        } else if (call.request().is(2, "NO")) {
            require(mode == Mode.OPTOUT, "CLIENT CACHING NO is only valid when tracking is enabled in OPTOUT mode.");
        } else {
            throw Arguments.syntaxError();
        }
        // The mark applies to the next command. It means "track" in OPTIN mode, and "do not track" in OPTOUT mode.
        call.session().markCaching(true);
        call.answer(Replies.OK);
    }

    private static void handleTrackingInfo(Call call) {
        Session session = call.session();
        Reader reader = session.reader();
        List<String> flags = reader == null ? List.of("off") : flagsOf(reader, session.isCachingMarked());
        List<Value> prefixes = reader == null ? List.of() : reader.options().prefixes();
        call.answer(Reply.map(
                Reply.bulk("flags"),
                new Reply.Set(flags.stream().map(Reply::bulk).toList()),
                Reply.bulk("redirect"),
                Reply.number(session.redirectTargetId()),
                Reply.bulk("prefixes"),
                new Reply.Array(prefixes.stream()
                        .map(prefix -> Reply.bulk(prefix.bytes()))
                        .toList())));
    }

    private static List<String> flagsOf(Reader reader, boolean isCachingMarked) {
        List<String> flags = new ArrayList<>(List.of("on"));
        Mode mode = reader.options().mode();
        if (mode != Mode.DEFAULT) {
            flags.add(mode.name().toLowerCase(Locale.ROOT));
        }
        if (isCachingMarked && mode != Mode.DEFAULT) {
            flags.add(mode == Mode.OPTIN ? "caching-yes" : "caching-no");
        }
        if (reader.options().skipsOwnWrites()) {
            flags.add("noloop");
        }
        if (reader.isRedirectBroken()) {
            flags.add("broken_redirect");
        }
        return flags;
    }

    private static void require(boolean condition, String error) {
        if (!condition) {
            throw new CommandError(error);
        }
    }
}
