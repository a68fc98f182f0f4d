package io.murmur.cli.plan;

import io.murmur.cli.command.WaitConverter;
import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.config.BadSettings;
import io.murmur.config.settings.ClusterRules;
import io.murmur.config.settings.NodeAddress;
import io.murmur.config.settings.NodeSettings;
import io.murmur.config.settings.StatedSettings;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.KubernetesApi;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `murmur plan apply`.
final class ApplyOptions {

    @Option(
            names = "--nodes",
            paramLabel = "NAME",
            split = ",",
            description = "All nodes that should hold data. Waiting nodes join, and other members leave."
                    + " Default: the members stay as they are.")
    private List<String> nodes = List.of();

    @Option(names = "--replicas", paramLabel = "NUMBER", description = "The copies of each key, instead of the file's.")
    private @Nullable String replicas;

    @Option(names = "--zone", paramLabel = "NAME=ZONE", split = ",", description = "The zones of nodes.")
    private Map<String, String> zones = Map.of();

    @Option(
            names = "--zones-from-kubernetes",
            description = "Give each other node the zone of the machine that runs the pod of its name.")
    private boolean usesKubernetes;

    @Option(
            names = "--service-account",
            paramLabel = "DIR",
            description = "The credentials for the Kubernetes API. Default: those of this pod.")
    private Path serviceAccount = KubernetesApi.STANDARD_ACCOUNT;

    @Option(names = "--keep-unlisted", description = "Accept namespaces that the file lacks, and leave them unchanged.")
    private boolean keepsUnlisted;

    @Option(
            names = "--keep-protections",
            description = "Keep each setting that the file omits, if its default would weaken a namespace. Also keep"
                    + " more replicas than the file has. For a rollback to an older file.")
    private boolean keepsProtections;

    @Option(
            names = "--before-rollout",
            description = "Check all changes, but only let surplus nodes leave. For use before nodes are restarted,"
                    + " added or stopped.")
    private boolean isBeforeRollout;

    @Option(
            names = "--check",
            description = "Change nothing, and print the commands. The exit code is 0 only if there is nothing to do.")
    boolean isCheck;

    @Option(names = "--allow-down", description = "Exit with 0 if no node is ready.")
    boolean allowsDown;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = WaitConverter.class,
            description = "Wait for nodes and plans, and retry errors, for at most this time, such as 10m."
                    + " Default: wait only for plans, without a limit.")
    @Nullable
    Duration wait;

    /// Reads the goal from the configuration file of a node, and from these options.
    Goal goal(Path file, Map<String, String> environment) throws BadSettings, CommandFailed {
        NodeSettings settings = NodeSettings.load(file, environment);
        ClusterTerms terms = settings.cluster().terms();
        if (!terms.nodes().contains(settings.place().name())) {
            throw invalid("the file is that of a joining node, which takes its namespaces from the cluster; use the"
                    + " file of a node that is listed in murmur.cluster.nodes");
        } else if (nodes.stream().anyMatch(name -> NodeAddress.parse(name + "=any:1") == null)
                || nodes.stream().distinct().count() < nodes.size()) {
            throw invalid("--nodes must be different node names, separated by commas");
        } else if (!zones.values().stream().allMatch(zone -> zone.matches("[A-Za-z0-9._-]{1,63}"))) {
            throw invalid("the name of a zone has 1 to 63 letters, digits, dots, dashes and underscores");
        }
        FormedCluster.Rules rules = new FormedCluster.Rules(terms.replicas(), terms.settings());
        try {
            return new Goal(
                    replicas == null ? rules : ClusterRules.withReplicas(rules, replicas),
                    StatedSettings.load(file, environment)::has,
                    terms.partitions(),
                    List.copyOf(nodes),
                    new TreeMap<>(zones),
                    !usesKubernetes,
                    keepsUnlisted,
                    keepsProtections,
                    isBeforeRollout,
                    settings.links().regions());
        } catch (PlanRefused refused) {
            throw invalid(String.valueOf(refused.getMessage()));
        }
    }

    private static CommandFailed invalid(String problem) {
        return new CommandFailed(ExitCode.USAGE, "nothing can be applied: " + problem);
    }

    /// Returns the source of the remaining zones, or null if this run needs none.
    @Nullable
    KubernetesZones kubernetes(Map<String, String> environment) throws CommandFailed {
        return usesKubernetes && !isBeforeRollout ? KubernetesZones.of(environment, serviceAccount) : null;
    }
}
