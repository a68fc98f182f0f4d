package io.murmur.cli.command;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The top-level command `murmur`. Its help lists all commands.
@Command(
        name = "murmur",
        description = "A replicated key-value store for any Redis client.",
        mixinStandardHelpOptions = true,
        versionProvider = MurmurCommand.Version.class,
        synopsisSubcommandLabel = "COMMAND",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:success, or a node was stopped cleanly",
            "1:failure; the message says why",
            "2:wrong arguments or a bad configuration",
            "3:a data directory was refused; an operator must check it",
            "70:the node halted to protect its guarantees; its log says why"
        },
        footer = {"", "Run 'murmur help COMMAND' for details. On a laptop, begin with 'murmur dev'."},
        subcommands = CommandLine.HelpCommand.class)
public final class MurmurCommand implements Callable<Integer> {

    private static final String COMMIT_PROPERTY = "git.commit.id.abbrev";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        // Picocli calls this method only if no subcommand is given.
        throw new ParameterException(spec.commandLine(), "Which command?");
    }

    /// Provides the version of the jar that contains this class, and the commit that the jar was built from.
    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = MurmurCommand.class.getPackage().getImplementationVersion();
            Config buildProperties = ConfigFactory.parseResources(MurmurCommand.class, "/git.properties");
            String versionLine = "murmur " + (version == null ? "unpackaged" : version);
            if (version == null || !buildProperties.hasPath(COMMIT_PROPERTY)) {
                return new String[] {versionLine};
            }
            String dirtySuffix = buildProperties.getString("git.dirty").equals("true") ? ", changed since" : "";
            return new String[] {versionLine, "commit " + buildProperties.getString(COMMIT_PROPERTY) + dirtySuffix};
        }
    }
}
