package io.murmur.sim.execution;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.sim.History;
import io.murmur.sim.World;
import io.murmur.sim.execution.SimCommand.Step;
import java.util.ArrayList;
import java.util.List;

/// Derives from the requests and replies of a run what each call has done to each cell.
public final class AccessLog {

    private final Workload workload;
    private final History history;
    private final ConflictRule rule;
    private final List<Access> accesses = new ArrayList<>();

    public AccessLog(Workload workload, History history, ConflictRule rule) {
        this.workload = workload;
        this.history = history;
        this.rule = rule;
    }

    public List<Access> accesses() {
        return accesses;
    }

    public void addRead(Call call, Key key, StoredObject object) {
        WorkloadKey read = workload.keyOf(key);
        long wallMillis = World.wallMillis(call.endNanos());
        if (read.kind() == KeyKind.LIST) {
            add(call, ListWorkload.readsIn(read, object, wallMillis));
            return;
        }
        add(
                call,
                read.cells().stream()
                        .map(cell -> new Step(cell, new Action.Read(read.valueIn(object, cell, rule, wallMillis))))
                        .toList());
    }

    /// Adds a plain write, or a program whose reply is unknown.
    public void addWithoutReply(Call call, Batch batch) {
        history.judged(call.isAcknowledged() ? "calls.PLAIN" : "calls.unknown");
        add(
                call,
                batch.commands().stream()
                        .flatMap(command -> command.possible().stream())
                        .toList());
    }

    public void addExecuted(Call call, Batch batch, Reply reply) {
        if (reply instanceof Reply.Failure(_, var message) && message.contains("exceeded its limit")) {
            history.judged("calls.aborted");
            return;
        } else if (reply instanceof Reply.Failure(var code, _) && code.equals("SKIPPED")) {
            return;
        }
        List<Reply> replies =
                batch.form() != Batch.Form.COMMAND && reply instanceof Reply.Array(var all) ? all : List.of(reply);
        if (replies.size() != batch.commands().size()) {
            history.violate("a wrong number of replies: " + call);
            return;
        }
        history.judged("calls." + batch.form());
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < replies.size(); i++) {
            SimCommand command = batch.commands().get(i);
            if (!(replies.get(i) instanceof Reply.Failure failure)) {
                history.judged("effects." + command.effect());
                steps.addAll(command.actual().apply(replies.get(i)));
            } else if (!isExpected(failure, command)) {
                history.violate("an unexpected error for " + command + ": " + call);
            }
        }
        add(call, resolved(steps));
    }

    private static boolean isExpected(Reply.Failure failure, SimCommand command) {
        boolean isOfContent = List.of("WRONGTYPE", "INVALIDOBJ").contains(failure.code())
                || failure.message().contains("float");
        return failure.message().contains("not an integer")
                || (isOfContent && command.keys().getFirst().kind() == KeyKind.MIXED);
    }

    /// Decides the uncertain steps whose cell the same call reads next.
    private static List<Step> resolved(List<Step> steps) {
        List<Step> resolved = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            Action next = steps.stream()
                    .skip(i + 1)
                    .filter(later -> later.cell().equals(step.cell()))
                    .map(Step::action)
                    .findFirst()
                    .orElse(step.action());
            List<Action> actions =
                    next instanceof Action.Read read ? resolved(step.action(), read) : List.of(step.action());
            actions.forEach(action -> resolved.add(new Step(step.cell(), action)));
        }
        return resolved;
    }

    private static List<Action> resolved(Action action, Action.Read next) {
        Tally value = next.value();
        if (action instanceof Action.Put(var token, var isCertain) && !isCertain) {
            return value != null && value.token() == token ? List.of(new Action.Put(token, true)) : List.of();
        } else if (action instanceof Action.Remove(var isCertain) && !isCertain) {
            return value == null ? List.of(new Action.Remove(true)) : List.of();
        }
        return List.of(action);
    }

    private void add(Call call, List<Step> steps) {
        for (int index = 0; index < steps.size(); index++) {
            accesses.add(new Access(
                    call, index, steps.get(index).cell(), steps.get(index).action()));
        }
    }
}
