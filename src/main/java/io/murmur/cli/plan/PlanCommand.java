package io.murmur.cli.plan;

import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.cli.command.NodeAddressOptions;
import io.murmur.tool.NodeClient;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.StatusJson;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `murmur plan`: shows, drafts and commits changes of a running cluster. Exit code 0 when the action is done, 1 when
/// it is refused or a plan that was watched has not ended well, 2 when the command is wrong.

@Command(
        name = "plan",
        mixinStandardHelpOptions = true,
        description = {
            "Changes a running cluster. Without an action it shows the members, the draft and how far the running plan"
                    + " is. Run it on the machine of any node."
        },
        footer = {
            "",
            "These add a change to the draft, and show what it would move:",
            "  join [NAME...]               nodes that wait get their share; all by default",
            "  join NAME=HOST:PORT          the same, before it is started: for TLS",
            "  leave NAME...                they hand over their data, and leave",
            "  leave NAME... --lost         they are gone for good, with their data",
            "  replace NAME [NEW]           an empty node gets the places of a lost one",
            "  weight NAME NUMBER           how much it holds beside others; usually 100",
            "  zone NAME ZONE               replicas of a key go to different zones",
            "  address NAME HOST:PORT       where the others reach it",
            "  replicas NUMBER              how many copies each key has",
            "  namespace NAME KEY=VALUE...  adds a namespace, or changes its settings",
            "  balance                      each node gets its share again",
            "",
            "These act at once:",
            "  commit                       carries out the draft, and watches it",
            "  watch                        shows the progress until the plan has ended",
            "  pause, resume                no further move begins, or again",
            "  abort                        forgets the draft; else ends the running plan",
            "  token                        prints murmur.cluster.join-token for a new node"
        })
public final class PlanCommand implements Callable<Integer> {

    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final Duration LINE_EVERY = Duration.ofSeconds(5);
    private static final String PATH = "/plan";
    private static final String COMMIT = "commit";
    private static final String WATCH = "watch";

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "See below.")
    private String action = "";

    @Parameters(index = "1..*", paramLabel = "ARGUMENT", description = "What the action takes.")
    private List<String> words = List.of();

    @Option(names = "--lost", description = "With leave: the nodes never return.")
    private boolean lost;

    @Option(names = "--no-watch", description = "With commit: return at once. The plan goes on in any case.")
    private boolean noWatch;

    @Option(names = "--json", description = "Print the plan as JSON.")
    private boolean json;

    @Mixin
    private final NodeAddressOptions servers;

    private final boolean isTerminal;

    /// @param environment the environment variables
    /// @param isTerminal whether a line can be drawn anew
    public PlanCommand(Map<String, String> environment, boolean isTerminal) {
        this.servers = new NodeAddressOptions(environment);
        this.isTerminal = isTerminal;
    }

    @Override
    public Integer call() throws CommandFailed, InterruptedException {
        requireArguments();
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        try (NodeClient server = servers.open()) {
            PlanDocument plan = server.get(PATH, StatusJson::readPlan);
            if (action.equals("token")) {
                out.print(new String(server.post(orderFor(plan)), StandardCharsets.UTF_8));
                return ExitCode.OK;
            } else if (!action.isEmpty() && !action.equals(WATCH)) {
                plan = server.post(orderFor(plan), StatusJson::readPlan);
            }
            boolean watches = plan.running() != null && (action.equals(WATCH) || (action.equals(COMMIT) && !noWatch));
            plan = watches ? watch(server, plan, out) : plan;
            out.print(json ? new String(StatusJson.write(plan), StandardCharsets.UTF_8) + "\n" : PlanText.of(plan));
            return watches && plan.running() == null && !plan.succeeded() ? ExitCode.FAILURE : ExitCode.OK;
        } finally {
            out.flush();
        }
    }

    private void requireArguments() {
        boolean fits = switch (action) {
            case "", COMMIT, WATCH, "pause", "resume", "abort", "token", "balance" -> words.isEmpty();
            case "join" -> true;
            case "leave", "namespace" -> !words.isEmpty();
            case "replace" -> words.size() == 1 || words.size() == 2;
            case "weight", "zone", "address" -> words.size() == 2;
            case "replicas" -> words.size() == 1;
            default -> throw wrong("There is no action " + action + ".");
        };
        if (!fits) {
            throw wrong("The action " + action + " takes other arguments.");
        } else if (lost && !action.equals("leave")) {
            throw wrong("--lost goes with leave only.");
        }
    }

    private ParameterException wrong(String sentence) {
        return new ParameterException(Objects.requireNonNull(spec).commandLine(), sentence);
    }

    private String orderFor(PlanDocument plan) {
        StringBuilder path =
                new StringBuilder(PATH + "?cluster=" + plan.cluster() + "&action=" + (lost ? "lose" : action));
        words.forEach(word -> path.append("&word=").append(URLEncoder.encode(word, StandardCharsets.UTF_8)));
        return path.toString();
    }

    /// Returns when the plan has ended, or the node that is asked has left the cluster.
    private PlanDocument watch(NodeClient server, PlanDocument first, PrintWriter out)
            throws CommandFailed, InterruptedException {
        PlanDocument plan = first;
        long lineNanos = System.nanoTime();
        while (plan.running() != null && plan.member()) {
            PlanDocument.Progress progress = Objects.requireNonNull(plan.running());
            if (isTerminal && !json) {
                out.print("\r" + PlanText.lineOf(progress) + "\u001b[K");
            } else if (!json && System.nanoTime() - lineNanos >= 0) {
                lineNanos += LINE_EVERY.toNanos();
                out.println(PlanText.lineOf(progress));
            }
            out.flush();
            LockSupport.parkNanos(PAUSE.toNanos());
            plan = server.get(PATH, StatusJson::readPlan);
        }
        out.print(isTerminal && !json ? "\r\u001b[K" : "");
        return plan;
    }
}
