package io.murmur.server.redis.leaderless.execution;

import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.StepCall;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Executes one transaction on leaderless keys. Used only on the connection's event loop.
///
/// The commands on one slot form a program, which is atomic at the replica that executes it. The programs of different
/// slots run side by side, and each can fail by itself. A command with keys of several slots runs alone between them,
/// as it would without `MULTI`. Commands without keys run last.
final class TransactionRun {

    private final Call call;
    private final EngineCommands engineCommands;
    private final ExecutionDependencies dependencies;
    private final ProgramSender.Shipment whole;
    private final Consumer<Reply> onDone;
    private final List<Reply> replies;

    /// The steps that have not started. A step has programs that run side by side, and a program has the positions of
    /// its commands.
    private final ArrayDeque<List<List<Integer>>> steps = new ArrayDeque<>();

    private int running;
    private boolean isStarting;

    TransactionRun(Call call, EngineCommands engineCommands, ProgramSender.Shipment whole, Consumer<Reply> onDone) {
        this.call = call;
        this.engineCommands = engineCommands;
        this.dependencies = engineCommands.dependencies();
        this.whole = whole;
        this.onDone = onDone;
        this.replies = new ArrayList<>(Collections.nCopies(whole.commands().size(), Replies.NULL));
    }

    void start() {
        List<Integer> keyed = positions(command -> !command.keys().isEmpty());
        List<Key> keys = commandsAt(keyed).stream()
                .flatMap(command -> command.keys().stream())
                .toList();
        boolean isOneProgram = !whole.watched().isEmpty()
                || (!keyed.isEmpty()
                        && dependencies.areTogether(keys)
                        && (canSendPrograms() || onlyReads(commandsAt(keyed))));
        if (!isOneProgram) {
            splitBySlot(keyed);
        }
        positions(command -> command.keys().isEmpty()).forEach(position -> steps.add(List.of(List.of(position))));
        if (!isOneProgram) {
            startNextSteps();
            return;
        }
        // If the only program fails or a watched key has changed, that is the reply to EXEC.
        runProgram(keyed, reply -> {
            if (reply instanceof Reply.Array) {
                setReplies(keyed, reply);
                startNextSteps();
            } else {
                onDone.accept(reply);
            }
        });
    }

    private List<Integer> positions(Predicate<KeyedCommand> selector) {
        return IntStream.range(0, whole.commands().size())
                .filter(position -> selector.test(whole.commands().get(position)))
                .boxed()
                .toList();
    }

    private List<KeyedCommand> commandsAt(List<Integer> positions) {
        return positions.stream().map(whole.commands()::get).toList();
    }

    private boolean canSendPrograms() {
        return dependencies.cluster().hasLeaderlessCommands();
    }

    /// Returns whether this node can execute the commands on what it reads.
    static boolean onlyReads(List<KeyedCommand> commands) {
        return commands.stream().allMatch(command -> command.kind() == CommandKind.READ && !command.isScript());
    }

    /// Before an upgrade is complete, there are only overwrites, and the connection keeps those of one key in order.
    private void splitBySlot(List<Integer> keyed) {
        if (!canSendPrograms()) {
            steps.add(keyed.stream().map(List::of).toList());
            return;
        }
        Map<ExecutionDependencies.Place, List<Integer>> bySlot = new LinkedHashMap<>();
        for (int position : keyed) {
            List<Key> keys = whole.commands().get(position).keys();
            if (dependencies.areTogether(keys)) {
                bySlot.computeIfAbsent(dependencies.placeOf(keys.getFirst()), _ -> new ArrayList<>())
                        .add(position);
            } else {
                steps.add(List.copyOf(bySlot.values()));
                steps.add(List.of(List.of(position)));
                bySlot.clear();
            }
        }
        steps.add(List.copyOf(bySlot.values()));
    }

    /// Starts steps until one has to wait. Many reply at once, so recursion could overflow the stack.
    private void startNextSteps() {
        isStarting = true;
        while (running == 0 && !steps.isEmpty()) {
            List<List<Integer>> programs = steps.remove();
            running = programs.size();
            programs.forEach(this::run);
        }
        isStarting = false;
        if (running == 0) {
            onDone.accept(new Reply.Array(replies));
        }
    }

    private void run(List<Integer> positions) {
        KeyedCommand first = whole.commands().get(positions.getFirst());
        if (positions.size() > 1 || !usesOwnHandler(first)) {
            runProgram(positions, reply -> finish(positions, reply));
            return;
        }
        var step = new StepCall(call, first.request(), 0, reply -> finish(positions, Reply.array(reply)));
        step.run(() -> engineCommands
                .registry()
                .uncheckedEntryOf(first.request(), call.session())
                .handler()
                .handle(step));
    }

    /// A plain `SET` or `DEL` takes one round less than a program.
    private boolean usesOwnHandler(KeyedCommand command) {
        return command.keys().isEmpty()
                || !canSendPrograms()
                || !dependencies.areTogether(command.keys())
                || (command.kind() == CommandKind.OVERWRITE
                        && !command.facts().name().equals("PERSIST"));
    }

    private void runProgram(List<Integer> positions, Consumer<Reply> onReply) {
        List<KeyedCommand> commands = commandsAt(positions);
        if (whole.watched().isEmpty() && onlyReads(commands)) {
            new LocalExecution(call, dependencies, commands, true, onReply).start();
        } else {
            new ProgramSender(dependencies)
                    .send(call, new ProgramSender.Shipment(commands, true, whole.watched(), whole.decides()), onReply);
        }
    }

    private void finish(List<Integer> positions, Reply reply) {
        setReplies(positions, reply);
        running--;
        if (!isStarting) {
            startNextSteps();
        }
    }

    /// The error of a program becomes the reply of each of its commands.
    private void setReplies(List<Integer> positions, Reply reply) {
        for (int i = 0; i < positions.size(); i++) {
            replies.set(positions.get(i), reply instanceof Reply.Array(var own) ? own.get(i) : reply);
        }
    }
}
