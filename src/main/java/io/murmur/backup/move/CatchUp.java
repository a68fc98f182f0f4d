package io.murmur.backup.move;

import io.murmur.backup.export.ClusterReader;
import io.murmur.backup.export.Layout;
import io.murmur.backup.load.ProgressLine;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.resp.Reply;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// The second half of a run. It copies the changed keys in rounds until a round is short. It then pauses the clients,
/// copies the last changes, and switches. If the pause ends first, the rounds continue.
record CatchUp(
        MovePlan plan,
        long run,
        Members members,
        AllNodes nodes,
        ClusterReader reader,
        Layout.Namespace source,
        HiddenCopy copy,
        ProgressLine progress) {

    private static final int PAUSES_MAX = 6;

    /// The time for the first pause, besides its copying. Each further pause gets twice as much.
    private static final long PAUSE_MILLIS_FIRST = 5_000;

    void execute() throws IOException, CommandFailed, InterruptedException {
        for (int pauses = 0; pauses < PAUSES_MAX; pauses++) {
            copyScripts();
            long roundMillis = copyRounds();
            copyScripts();
            members.allowPause((PAUSE_MILLIS_FIRST + 2 * roundMillis) << pauses);
            if (switchInPause()) {
                return;
            }
            members.allowPause(0);
            progress.printLine("The pause has ended before the switch. Clients are served again until the next one.");
        }
        throw new CommandFailed(ExitCode.FAILURE, "no pause was long enough for the switch; check murmur status");
    }

    /// Loads the scripts that the copy does not have yet.
    private void copyScripts() throws CommandFailed, InterruptedException {
        copy.loadScripts(reader.scripts());
        for (Reply scripts : nodes.ask("SCRIPTS", run)) {
            copy.loadScripts(Resp.elements(scripts).stream()
                    .map(script -> new String(((Reply.Bulk) script).bytes(), StandardCharsets.ISO_8859_1))
                    .toList());
        }
    }

    /// Copies changed keys until the pause should begin, and returns the time of the last round.
    private long copyRounds() throws IOException, CommandFailed, InterruptedException {
        while (true) {
            long startNanos = System.nanoTime();
            List<ChangedNames.Chunk> keys;
            try (var _ = progress.showDuring(() -> "Asking all members for the changed keys")) {
                keys = members.takeChanged();
            }
            members.beginRound(countOf(keys));
            copy(keys);
            long millis = millisSince(startNanos);
            if (members.onRound(countOf(keys), millis)) {
                return millis;
            }
        }
    }

    private static long countOf(List<ChangedNames.Chunk> keys) {
        return keys.stream().mapToLong(ChangedNames.Chunk::size).sum();
    }

    /// Returns whether any of the keys exists.
    private boolean copy(List<ChangedNames.Chunk> keys) throws IOException, CommandFailed, InterruptedException {
        boolean anyExists = false;
        LongAdder done = new LongAdder();
        try (var _ = progress.showDuring(() -> String.format(
                Locale.ROOT, "Copying changed keys: %,d of %,d in this round", done.sum(), countOf(keys)))) {
            for (ChangedNames.Chunk chunk : keys) {
                anyExists |= copy.copyAgain(chunk.read(), done::add);
            }
        }
        return anyExists;
    }

    /// Copies the last changes. Returns false if the pause has ended first.
    ///
    /// A command whose client has stopped waiting can still run during a round, which may then copy only some of
    /// its keys. So the rounds go on until a later one finds no key that exists. They cannot wait for an empty
    /// round, because keys go on expiring.
    private boolean copyLastChanges(long pause) throws IOException, CommandFailed, InterruptedException {
        for (int round = 0; drain(pause); round++) {
            List<ChangedNames.Chunk> keys = members.takeChanged();
            boolean anyExists = copy(keys);
            if (keys.isEmpty() || (round > 0 && !anyExists)) {
                nodes.ask("APPLIED", run);
                return true;
            }
        }
        return false;
    }

    /// Waits until no client's command can use the source, and until all its changes are noted. Returns false if the
    /// pause has ended first.
    private boolean drain(long pause) throws CommandFailed, InterruptedException {
        if (!nodes.ask("DRAIN", run, pause).stream().allMatch(reply -> Resp.number(reply, 0) == 1)) {
            return false;
        }
        reader.session().sendOrThrow(0, "KV.MOVE", "SETTLE", run);
        return true;
    }

    private boolean switchInPause() throws IOException, CommandFailed, InterruptedException {
        long startNanos = System.nanoTime();
        PlanDocument.Move paused = pause();
        if (paused == null || !paused.isIn(KeyMove.Phase.PAUSED) || !copyLastChanges(paused.sinceEpoch())) {
            return false;
        }
        long lastToken = members.mayHaveIssuedTokens()
                ? reader.lastToken(source)
                : reader.fencingTokens().getOrDefault(source.name(), 0L);
        try {
            plan.order(List.of("switch", Long.toString(paused.sinceEpoch()), Long.toString(lastToken)));
        } catch (CommandFailed _) {
            // The switch may have been decided although its reply is an error.
            if (!hasSwitched()) {
                return false;
            }
        }
        progress.printLine("Switched after a pause of " + millisSince(startNanos) + " ms.");
        return true;
    }

    private PlanDocument.@Nullable Move pause() throws CommandFailed, InterruptedException {
        try {
            return plan.order(List.of("pause", Long.toString(run))).move();
        } catch (CommandFailed failed) {
            // If the node has died meanwhile, the run begins again instead of being cancelled.
            members.allowPause(0);
            throw failed;
        }
    }

    private boolean hasSwitched() throws CommandFailed, InterruptedException {
        PlanDocument current = plan.current();
        PlanDocument.Move move = current.move();
        return current.running() == null
                ? current.succeeded()
                : move != null && move.run() == run && move.isIn(KeyMove.Phase.SWITCHED);
    }

    private static long millisSince(long startNanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }
}
