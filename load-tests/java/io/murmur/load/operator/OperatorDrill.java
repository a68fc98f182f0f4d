package io.murmur.load.operator;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Findings;
import io.murmur.load.scene.FaultInjector;
import io.murmur.load.scene.Network;
import io.murmur.load.scene.ShiftedClock;
import io.murmur.load.target.MurmurFleet;
import java.io.IOException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Runs the steps that a seed determines, under load. Stops at the first step that violates a guarantee.
final class OperatorDrill implements AutoCloseable {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);

    private final OperatorPlan plan;
    private final Consumer<String> progress;
    private final Ledgers ledgers;
    private final Cluster cluster;
    private final Writers writers;
    private final Inspection inspection;
    private final Outages outages;
    private final UserChanges users;
    private final Plans plans;
    private final KeyMoves moves;
    private final DiskLosses losses;
    private final @Nullable RepairSteps repairs;
    private final Map<Action, Integer> done = new EnumMap<>(Action.class);
    /// The actions of the steps whose checks passed, but whose timing was not as intended.
    private final Set<Action> mistimed = EnumSet.noneOf(Action.class);
    private int steps;

    /// Whether the last step has ended with a checkpoint.
    private boolean isChecked;

    /// @param questions the access to the nodes, which must not be started yet
    /// @param network null if this machine cannot partition the network
    /// @param clock null if this machine cannot shift clocks
    OperatorDrill(
            OperatorPlan plan,
            AdminClient questions,
            @Nullable Network network,
            @Nullable ShiftedClock clock,
            Consumer<String> progress) {
        MurmurFleet fleet = questions.nodes();
        FaultInjector hittable = new FaultInjector(fleet, fleet::pid, network);
        this.plan = plan;
        this.ledgers = new Ledgers(plan.newApplications());
        this.progress = line -> progress.accept(timeOfDay() + " " + line);
        this.cluster = new Cluster(questions, ledgers, this.progress);
        this.writers = new Writers(questions, ledgers, plan.seed());
        this.inspection = new Inspection(cluster, ledgers, writers);
        this.outages = new Outages(cluster, writers, inspection, hittable, clock);
        this.users = new UserChanges(cluster, hittable);
        this.plans = new Plans(cluster, inspection);
        this.moves = new KeyMoves(cluster, inspection, plans);
        this.losses = new DiskLosses(cluster, ledgers, writers, inspection, plans, hittable);
        RepairSettings selfRepair = plan.selfRepair();
        this.repairs =
                selfRepair == null ? null : new RepairSteps(cluster, ledgers, inspection, losses, hittable, selfRepair);
    }

    /// Returns the current time in the format of the nodes' logs.
    static String timeOfDay() {
        return TIME.format(LocalTime.now(ZoneId.systemDefault()));
    }

    Findings run() {
        Findings findings = new Findings();
        try {
            runSteps();
        } catch (IOException failed) {
            findings.fault("step " + steps + ": " + failed.getMessage());
        }
        writers.close();
        findings.faults(ledgers.violations());
        report(findings);
        return findings;
    }

    /// Returns the number of steps that have started.
    int steps() {
        return steps;
    }

    private void runSteps() throws IOException {
        long endNanos = System.nanoTime() + plan.duration().toNanos();
        Schedule schedule = new Schedule(plan.seed(), plan.actions());
        RandomGenerator checks = schedule.split();
        progress.accept("step 0: start from " + plan.firstNodes());
        writers.use(Kind.all());
        if (plan.firstNodes() == 1) {
            plans.growFromOne(schedule.split());
        } else {
            plans.formOfThree();
        }
        inspection.checkApplications();
        while (steps < plan.steps() && (steps == 0 || System.nanoTime() - endNanos < 0)) {
            Schedule.Step step = schedule.next();
            if (step.action().movesData() && !isChecked) {
                inspection.checkpoint(checks);
            }
            steps++;
            progress.accept("step " + steps + ": " + step.action());
            if (repairs != null && repairs.needsResize(step.action())) {
                runStep(Action.RESIZE, step.random(), checks);
            }
            runStep(step.action(), step.random(), checks);
        }
        progress.accept("reading everything");
        if (!isChecked) {
            inspection.checkpoint(checks);
        }
        inspection.readEverything();
    }

    private void runStep(Action action, RandomGenerator random, RandomGenerator checks) throws IOException {
        boolean isAsIntended;
        if (repairs == null) {
            isAsIntended = perform(action, random);
        } else if (action.needsSelfRepair()) {
            isAsIntended = repairs.perform(action, random);
        } else {
            isAsIntended = repairs.surround(action, () -> perform(action, random));
        }
        isChecked = action.movesData() || random.nextInt(3) == 0;
        if (isChecked) {
            progress.accept("  checkpoint");
            inspection.checkpoint(checks);
        }
        if (isAsIntended) {
            done.merge(action, 1, Integer::sum);
        } else {
            mistimed.add(action);
        }
    }

    /// @return whether the timing was as the action intends
    private boolean perform(Action action, RandomGenerator random) throws IOException {
        var backups = new OnlineBackups(cluster, ledgers, writers, inspection, plan.backupTarget());
        boolean isAsIntended = true;
        switch (action) {
            case KILL -> outages.kill(random);
            case PAUSE -> outages.pause(random);
            case PARTITION -> outages.partition(random);
            case USERS -> users.changeOnBothSides(random);
            case ROLLING_RESTART -> outages.rollingRestart(random);
            case WRONG_CLOCKS -> outages.wrongClocks(random);
            case IDLE -> outages.idle(random);
            case RESIZE -> plans.resize(random);
            case PLAN -> plans.change(random);
            case PROTOCOL -> plans.changeProtocol(random);
            case REMOVE_NAMESPACE -> plans.removeNamespace(random);
            case MOVE_KEYS -> moves.moveAwayAndBack(random);
            case WIPE -> losses.wipeOther(random);
            case WIPE_FOUNDER -> losses.wipeFounder(random);
            case ROLL_BACK -> losses.rollBack(random);
            case START_COPIES -> new CopiedDisks(cluster, writers, inspection).startCopies(random);
            case RESTORE -> losses.restoreOne(random);
            case RESTORE_ALL -> losses.restoreAll(random);
            case RECOVER -> losses.loseMajority(random, _ -> {});
            case ONLINE_BACKUP -> isAsIntended = backups.backUpAndRestore(random);
            case INTERRUPTED_BACKUP -> isAsIntended = backups.interruptAndRerun(random);
            case RESTORE_MOMENT -> backups.followAndRestoreMoment(random);
            case LINK_REGION ->
                new OtherRegion(cluster, ledgers, writers, inspection, plan.settings()).linkAndLose(random);
            default -> throw new IllegalArgumentException(action + " needs self-repair");
        }
        return isAsIntended;
    }

    private void report(Findings findings) {
        findings.say("steps completed: " + done);
        for (Action action : mistimed) {
            if (!done.containsKey(action)) {
                findings.notShown(action + ": its timing was never as intended; use a quieter machine"
                        + (action.needsSelfRepair() ? ", or a longer --rebuild-after" : ""));
            }
        }
        findings.say(inspection.summary());
        for (Kind kind : Kind.all()) {
            Ledger.Totals totals = ledgers.of(kind).totals();
            findings.say(String.format(
                    Locale.ROOT,
                    "%s: %d writes acknowledged (%d deletes, %d within an accepted loss), %d unknown, %d "
                            + "refused; %d reads checked them %d times",
                    kind.namespace(),
                    totals.acknowledged(),
                    totals.deleted(),
                    totals.excused(),
                    totals.unknown(),
                    totals.refused(),
                    totals.reads(),
                    totals.judged()));
            if (totals.judged() == 0 && findings.allKept()) {
                findings.fault(kind.namespace() + ": no write was checked, so nothing was tested");
            }
        }
        ledgers.applications().forEach(application -> findings.say(application.name() + ": " + application.summary()));
        Map<String, Integer> errors = ledgers.errors();
        if (plan.actions().contains(Action.WRONG_CLOCKS) && errors.containsKey("CLOCKAHEAD")) {
            findings.say("refused for a wrong clock: " + errors.remove("CLOCKAHEAD"));
        }
        findings.errors("all steps", errors);
    }

    @Override
    public void close() {
        writers.close();
    }
}
