package io.murmur.cli;

import io.murmur.backup.aws.AwsHttp;
import io.murmur.cli.backup.BackupCommand;
import io.murmur.cli.certificates.CertificatesCommand;
import io.murmur.cli.command.CommandContext;
import io.murmur.cli.command.ErrorMessages;
import io.murmur.cli.command.MurmurCommand;
import io.murmur.cli.command.PathConverter;
import io.murmur.cli.config.ConfigCommand;
import io.murmur.cli.databases.DatabasesCommand;
import io.murmur.cli.dev.DevCommand;
import io.murmur.cli.dev.TestClusterCommand;
import io.murmur.cli.explain.ExplainCommand;
import io.murmur.cli.export.ExportCommand;
import io.murmur.cli.lab.LabCommand;
import io.murmur.cli.migrate.ImportCommand;
import io.murmur.cli.node.InProcessLauncher;
import io.murmur.cli.node.LogSetup;
import io.murmur.cli.node.NodeCommand;
import io.murmur.cli.node.NodeLauncher;
import io.murmur.cli.outages.OutagesCommand;
import io.murmur.cli.plan.PlanCommand;
import io.murmur.cli.probe.ProbeCommand;
import io.murmur.cli.process.HostNames;
import io.murmur.cli.process.ProcessControl;
import io.murmur.cli.rebuild.RebuildRegionCommand;
import io.murmur.cli.recover.RecoverCommand;
import io.murmur.cli.regions.RegionsCommand;
import io.murmur.cli.restore.RestoreCommand;
import io.murmur.cli.secrets.SecretsCommand;
import io.murmur.cli.selftest.SelfTestCommand;
import io.murmur.cli.status.StatusCommand;
import io.murmur.cli.training.TrainingCommand;
import io.murmur.cli.transactions.TransactionsCommand;
import io.murmur.cli.tune.TuneCommand;
import io.murmur.cli.verify.VerifyCommand;
import java.io.Console;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/// The entry point of the program `murmur`.
public final class Main {

    private final NodeLauncher launcher;
    private final Map<String, String> environment;

    /// Creates the program.
    ///
    /// @param launcher starts nodes
    /// @param environment the environment variables, which can override settings
    public Main(NodeLauncher launcher, Map<String, String> environment) {
        this.launcher = launcher;
        this.environment = Map.copyOf(environment);
    }

    public static void main(String[] arguments) {
        // Turn off Netty's leak detection, which records a stack trace for every 128th buffer. Tests keep it on.
        System.getProperties().putIfAbsent("io.netty.leakDetection.level", "disabled");
        HostNames.shortenCacheTime();
        AwsHttp.allowProxyPasswords();
        System.exit(new Main(new InProcessLauncher(), System.getenv())
                .commandLine(Main.class)
                .setExpandAtFiles(!takesKeys(arguments))
                .execute(arguments));
    }

    /// Returns whether the command takes keys as arguments. A key can begin with `@`, and picocli would replace
    /// such an argument with the content of a file.
    private static boolean takesKeys(String[] arguments) {
        return arguments.length > 0 && (arguments[0].equals("restore") || arguments[0].equals("explain"));
    }

    /// Builds the picocli command line with all subcommands.
    ///
    /// @param program the class whose `main` method runs this command line. `murmur dev` starts its nodes with this
    ///     class
    public CommandLine commandLine(Class<?> program) {
        CommandContext context = new CommandContext(program.getName(), environment, ProcessControl.OWN, isTerminal());
        return new CommandLine(new MurmurCommand())
                .addSubcommand(new NodeCommand(launcher, environment, ProcessControl.OWN, LogSetup::apply))
                .addSubcommand(new DevCommand(context))
                .addSubcommand(new LabCommand(context))
                .addSubcommand(new StatusCommand(environment))
                .addSubcommand(new TuneCommand(environment))
                .addSubcommand(new PlanCommand(environment, isTerminal()))
                .addSubcommand(new ProbeCommand(environment))
                .addSubcommand(new VerifyCommand(environment))
                .addSubcommand(new ExplainCommand(environment))
                .addSubcommand(new OutagesCommand(environment))
                .addSubcommand(new RegionsCommand(environment))
                .addSubcommand(new DatabasesCommand(environment))
                .addSubcommand(new TransactionsCommand(environment))
                .addSubcommand(new ConfigCommand(environment))
                .addSubcommand(new CertificatesCommand())
                .addSubcommand(new SecretsCommand(environment))
                .addSubcommand(BackupCommand.create(environment, isTerminal()))
                .addSubcommand(new RestoreCommand(environment, isTerminal()))
                .addSubcommand(new ExportCommand(environment, isTerminal()))
                .addSubcommand(new ImportCommand(environment, isTerminal(), System.in))
                .addSubcommand(new RecoverCommand(environment))
                .addSubcommand(new RebuildRegionCommand(environment))
                .addSubcommand(new TestClusterCommand(context))
                .addSubcommand(new TrainingCommand(launcher))
                .addSubcommand(new SelfTestCommand(launcher))
                .registerConverter(Path.class, new PathConverter())
                .setExecutionExceptionHandler(new ErrorMessages());
    }

    private static boolean isTerminal() {
        return Optional.ofNullable(System.console()).map(Console::isTerminal).orElse(false);
    }
}
