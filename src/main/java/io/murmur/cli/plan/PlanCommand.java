package io.murmur.cli.plan;

import io.murmur.backup.load.ProgressLine;
import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.config.BadSettings;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.StatusJson;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.NodeClient;
import io.murmur.tool.PathArgument;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Implements `murmur plan`, which shows, drafts and commits changes to the members and namespaces of a running
/// cluster.
///
/// The exit code is 0 if the action succeeded. It is 1 if the action was refused or a watched plan did not succeed,
/// and 2 for invalid arguments.

@Command(
        name = "plan",
        mixinStandardHelpOptions = true,
        description = {
            "Changes a running cluster. Without an action, it shows the members, the draft and the progress"
                    + " of the running plan. Run it on the machine of any node."
        },
        footer = {
            "",
            "These actions add a change to the draft, and show how much data it would move:",
            "  join [NAME...]               give waiting nodes their share; all by default",
            "  join NAME=HOST:PORT          the same for a node not yet started (for TLS)",
            "  leave NAME...                move the data off nodes, then remove them",
            "  leave NAME... --lost         remove nodes that are permanently gone",
            "  replace NAME [NEW]           give the replicas of a lost node to an empty one",
            "  weight NAME NUMBER           set a node's relative share of data; usually 100",
            "  zone NAME ZONE               set a node's zone; replicas spread over zones",
            "  address NAME HOST:PORT       set the address at which others reach a node",
            "  replicas NUMBER              set the number of copies of each key",
            "  namespace NAME KEY=VALUE...  add a namespace, or change its settings",
            "  namespace NAME access=read-only",
            "                               refuse writes; read-write allows them again",
            "  namespace NAME leaders=A,B   prefer zones or nodes as leaders; [] resets",
            "  namespace NAME size-max=2GiB limit its size; unlimited removes the limit",
            "    when-full=POLICY           refuse, evict, evict-expiring or auto",
            "  namespace NAME expendable=on let self-repair give up writes with one copy",
            "  namespace NAME conditions=best-effort",
            "                               allow SET NX, pops and scripts without a leader",
            "  namespace NAME changes=24h   keep a change feed (raft only); off removes it",
            "    changes-max=2GiB           limit the size of the feed",
            "  remove-namespace NAME        remove a namespace that has no keys",
            "  database NUMBER KEY=VALUE... set size-max and when-full of a database",
            "  link NAME URL                share leaderless data with another cluster",
            "  unlink NAME                  end a link for good",
            "  balance                      give each node its share again",
            "",
            "These actions take effect immediately:",
            "  commit                       execute the draft, and show its progress",
            "  commit --move-keys           the same, if keys move to another protocol",
            "  check                        show what such a move would do and need",
            "  watch                        show the progress until the plan has ended",
            "  pause, resume                stop starting new moves, or continue",
            "  abort                        discard the draft; if none, end the running plan",
            "  self-repair pause|resume     keep self-repair from starting, or allow it",
            "  token                        print murmur.cluster.join-token for a new node",
            "  apply FILE                   make the cluster match a configuration file"
        })
public final class PlanCommand implements Callable<Integer> {

    static final String PATH = "/plan";
    static final String APPLY = "apply";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);
    static final String COMMIT = "commit";
    static final String CHECK = "check";
    private static final String WATCH = "watch";

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "See below.")
    private String action = "";

    @Parameters(index = "1..*", paramLabel = "ARGUMENT", description = "The arguments of the action.")
    private List<String> arguments = List.of();

    @Option(names = "--lost", description = "With leave: the nodes are permanently gone. Implied by unlink.")
    private boolean isLost;

    @Option(
            names = "--no-watch",
            description =
                    "With commit: return immediately, or with --move-keys after the switch. The plan continues in the"
                            + " background.")
    private boolean noWatch;

    @Option(names = "--json", description = "Print the plan as JSON.")
    private boolean isJson;

    @ArgGroup(validate = false, heading = "%nOptions of apply:%n")
    private @Nullable ApplyOptions applyOptions;

    @ArgGroup(validate = false, heading = "%nOptions for moving keys:%n")
    private @Nullable MoveOptions moveOptions;

    @Mixin
    private final NodeAddressOptions nodeOptions;

    private final Map<String, String> environment;
    private final boolean isTerminal;

    /// @param environment the environment variables
    /// @param isTerminal whether the output is a terminal, on which the progress line can be redrawn
    public PlanCommand(Map<String, String> environment, boolean isTerminal) {
        this.nodeOptions = new NodeAddressOptions(environment);
        this.environment = Map.copyOf(environment);
        this.isTerminal = isTerminal;
    }

    @Override
    public Integer call() throws BadSettings, CommandFailed, InterruptedException {
        requireArguments();
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        if (action.equals(APPLY)) {
            apply(Objects.requireNonNullElseGet(applyOptions, ApplyOptions::new), out);
            return ExitCode.OK;
        }
        try (NodeClient client = nodeOptions.connect()) {
            PlanDocument plan = client.get(PATH, StatusJson::readPlan);
            refuseNewReadOnlyNamespace(client.status());
            if (action.equals("token")) {
                out.print(new String(client.post(actionPath(plan)), StandardCharsets.UTF_8));
                return ExitCode.OK;
            } else if (action.equals(CHECK) || (moveOptions != null && MoveOptions.isNeededBy(plan))) {
                PrintWriter lines =
                        isJson ? Objects.requireNonNull(spec).commandLine().getErr() : out;
                Objects.requireNonNullElseGet(moveOptions, MoveOptions::new)
                        .run(nodeOptions, client.address(), plan, new ProgressLine(lines, isTerminal && !isJson));
                plan = client.get(PATH, StatusJson::readPlan);
            } else if (moveOptions != null && MoveOptions.isCancelled(plan)) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        "the move has been cancelled; to try again, wait with murmur plan watch, and draft it anew");
            } else if (!action.isEmpty() && !action.equals(WATCH) && (moveOptions == null || plan.move() == null)) {
                if (moveOptions != null && plan.draft() != null && !isJson) {
                    out.println("This plan moves no keys.");
                }
                plan = client.post(actionPath(plan), StatusJson::readPlan);
            }
            boolean shouldWatch =
                    plan.running() != null && (action.equals(WATCH) || (action.equals(COMMIT) && !noWatch));
            plan = shouldWatch ? watch(client, plan, out) : plan;
            out.print(
                    isJson ? new String(StatusJson.write(plan), StandardCharsets.UTF_8) + "\n" : PlanText.format(plan));
            return shouldWatch && plan.running() == null && !plan.succeeded() ? ExitCode.FAILURE : ExitCode.OK;
        } finally {
            out.flush();
        }
    }

    /// A misspelled name would create an empty namespace, and leave the intended one writable.
    private void refuseNewReadOnlyNamespace(NodeStatus status) throws CommandFailed {
        NodeStatus.Cluster cluster = status.cluster();
        if (cluster == null
                || !action.equals("namespace")
                || !arguments.subList(1, arguments.size()).equals(List.of("access=read-only"))) {
            return;
        }
        List<String> names =
                cluster.namespaces().stream().map(NodeStatus.Namespace::name).toList();
        if (!names.contains(arguments.getFirst())) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "the cluster has no namespace " + arguments.getFirst() + ", only " + String.join(", ", names));
        }
    }

    private void apply(ApplyOptions options, PrintWriter out) throws BadSettings, CommandFailed, InterruptedException {
        Path file;
        try {
            file = PathArgument.parse(arguments.getFirst());
        } catch (IllegalArgumentException invalid) {
            throw usageError(String.valueOf(invalid.getMessage()));
        }
        Goal goal = options.goal(file, environment);
        var connection = new ClusterConnection(nodeOptions.target(), nodeOptions.timeout(), goal::keeps);
        new ApplyRun(goal, options, connection, options.kubernetes(environment), out).run();
    }

    private void requireArguments() {
        boolean isCountValid = switch (action) {
            case "", COMMIT, CHECK, WATCH, "pause", "resume", "abort", "token", "balance" -> arguments.isEmpty();
            case "join" -> true;
            case "leave", "namespace" -> !arguments.isEmpty();
            case "database" -> arguments.size() >= 2;
            case "replace" -> arguments.size() == 1 || arguments.size() == 2;
            case "weight", "zone", "address", "link" -> arguments.size() == 2;
            case "replicas", "remove-namespace", "unlink", "self-repair", APPLY -> arguments.size() == 1;
            default -> throw usageError("There is no action " + action + ".");
        };
        if (!isCountValid) {
            throw usageError("The action " + action + " takes other arguments.");
        } else if (isLost && !action.equals("leave") && !action.equals("unlink")) {
            throw usageError("--lost can be used only with leave and unlink.");
        } else if (applyOptions != null && !action.equals(APPLY)) {
            throw usageError("The options of apply cannot be used with other actions.");
        } else if (moveOptions != null && moveOptions.problemWith(action) != null) {
            throw usageError(Objects.requireNonNull(moveOptions.problemWith(action)));
        } else if (action.equals(APPLY) && (isJson || noWatch)) {
            throw usageError("--json and --no-watch cannot be used with apply.");
        }
    }

    private ParameterException usageError(String message) {
        return new ParameterException(Objects.requireNonNull(spec).commandLine(), message);
    }

    private String actionPath(PlanDocument plan) {
        // The HTTP API calls `leave --lost` the action `lose`.
        return actionPath(plan.cluster(), isLost && action.equals("leave") ? "lose" : action, arguments);
    }

    static String actionPath(String cluster, String action, List<String> arguments) {
        return PATH + "?cluster=" + cluster + "&action=" + action + parameters("word", arguments);
    }

    /// Returns the part of a query that repeats a parameter for each value.
    static String parameters(String name, List<String> values) {
        return values.stream()
                .map(value -> "&" + name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8))
                .collect(Collectors.joining());
    }

    /// Prints the progress until the plan has ended or the queried node has left the cluster. Returns the last
    /// state of the plan.
    private PlanDocument watch(NodeClient client, PlanDocument initialPlan, PrintWriter out)
            throws CommandFailed, InterruptedException {
        PlanDocument plan = initialPlan;
        long nextLineNanos = System.nanoTime();
        while (plan.running() != null && plan.member()) {
            PlanDocument.Progress progress = Objects.requireNonNull(plan.running());
            if (isTerminal && !isJson) {
                // Redraw the line: return to its start, and erase the rest after the new text.
                out.print("\r" + PlanText.formatProgress(progress) + "\u001b[K");
            } else if (!isJson && System.nanoTime() - nextLineNanos >= 0) {
                nextLineNanos += PROGRESS_INTERVAL.toNanos();
                out.println(PlanText.formatProgress(progress));
            }
            out.flush();
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            plan = client.get(PATH, StatusJson::readPlan);
        }
        out.print(isTerminal && !isJson ? "\r\u001b[K" : "");
        return plan;
    }
}
