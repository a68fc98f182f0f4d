package io.murmur.cli.config;

import io.murmur.config.BadSettings;
import io.murmur.config.ConfigurationFile;
import io.murmur.config.EffectiveValue;
import io.murmur.config.MemoryPlan;
import io.murmur.config.settings.NodeResources;
import io.murmur.config.settings.NodeSettings;
import io.murmur.membership.peers.Network;
import io.murmur.membership.peers.NetworkCheck;
import io.murmur.protection.OpenNodeCheck;
import io.murmur.tool.ExitCode;
import io.murmur.watch.CertificateWatch;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Implements `murmur config`, which checks or prints a node's configuration. It reads the configuration in the same
/// way as `murmur node`.
@Command(
        name = "config",
        description = "Checks a configuration file, or prints its effective values.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND")
public final class ConfigCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private final Map<String, String> environment;
    private final ServiceUser.Finder serviceUserFinder;

    /// @param environment the environment variables, which can override settings
    public ConfigCommand(Map<String, String> environment) {
        this(environment, ServiceUser::detect);
    }

    ConfigCommand(Map<String, String> environment, ServiceUser.Finder serviceUserFinder) {
        this.environment = Map.copyOf(environment);
        this.serviceUserFinder = serviceUserFinder;
    }

    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "Give one of the commands check and print.");
    }

    @Command(
            name = "check",
            description = "Reports all problems of a configuration file, with the messages that a node would give"
                    + " at startup. The exit code is 0 if a new node would start with the file and be accepted by"
                    + " other nodes, otherwise 2. When run as root, it also reports files that the service user"
                    + " cannot read or write.",
            mixinStandardHelpOptions = true)
    int check(@Parameters(paramLabel = "FILE", description = "The configuration.") Path file) throws Exception {
        NodeSettings settings = NodeSettings.load(file, environment);
        NetworkCheck.validate(settings, Network.SYSTEM);
        List<String> warnings = new ArrayList<>(settings.warnings());
        warnings.addAll(CertificateWatch.validate(settings));
        warnings.addAll(OpenNodeCheck.check(settings, Network.SYSTEM));
        warnings.addAll(LimitWarnings.of(settings));
        List<EffectiveValue> values = EffectiveValue.loadAll(file, environment);
        NodeFiles files = NodeFiles.collect(
                file.toAbsolutePath().normalize(), values, settings.tls().files());
        warnings.addAll(files.exposureWarnings());
        checkPermissions(files, settings.place().data(), warnings);
        PrintWriter out = spec.commandLine().getOut();
        warnings.forEach(warning -> out.println("warning: " + warning));
        ProtocolNote.lines(settings, values).forEach(out::println);
        if (settings.resources().memory() != null) {
            out.println(NodeResources.summary(settings, settings.lanes()));
        }
        out.println(file + " is a valid configuration for " + settings.place().name());
        return ExitCode.OK;
    }

    private void checkPermissions(NodeFiles files, Path dataDirectory, List<String> warnings)
            throws BadSettings, IOException {
        ServiceUser user = serviceUserFinder.find(files.configuration(), dataDirectory);
        if (user == null) {
            // The node runs as the current user, so there is no other account to check.
            return;
        }
        List<String> problems = ServicePermissions.problems(user, files.allFiles(), dataDirectory);
        if (user.isCertain() && !problems.isEmpty()) {
            throw new BadSettings(problems);
        }
        // The account is only a guess, so its problems are reported as warnings.
        problems.forEach(problem -> warnings.add("if a service runs the node: " + problem));
    }

    @Command(
            name = "print",
            description = "Prints every key with its effective value and the source of that value.",
            mixinStandardHelpOptions = true)
    int print(@Parameters(paramLabel = "FILE", description = "The configuration.") Path file) throws BadSettings {
        PrintWriter out = spec.commandLine().getOut();
        ConfigurationFile.Complete complete = ConfigurationFile.load(file, environment);
        for (EffectiveValue value : EffectiveValue.allOf(complete.config())) {
            out.println(value.key() + " = " + value.text() + "  # " + value.source());
        }
        MemoryPlan memory = complete.memory();
        if (memory != null) {
            out.println("# JVM options that follow " + MemoryPlan.KEY + ": " + String.join(" ", memory.jvmOptions()));
        }
        return ExitCode.OK;
    }
}
