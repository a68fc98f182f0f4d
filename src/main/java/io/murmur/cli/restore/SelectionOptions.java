package io.murmur.cli.restore;

import io.murmur.backup.archive.Manifest;
import io.murmur.backup.load.KeyNames;
import io.murmur.backup.restore.Selection;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The options of `murmur restore` that select keys and rename them. They are converted to a [Selection].
final class SelectionOptions {

    @Option(names = "--namespace", paramLabel = "NAME", description = "Only the keys of this namespace of the backup.")
    private @Nullable String namespace;

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only the keys that start with TEXT.")
    private @Nullable String prefix;

    @Option(names = "--key", paramLabel = "KEY", description = "Only this key.")
    private @Nullable String key;

    @Option(names = "--as", paramLabel = "NEW", description = "Replace the namespace, prefix or key with NEW.")
    private @Nullable String newName;

    @Option(names = "--hex", description = "The values of --prefix, --key and --as are hexadecimal, for binary keys.")
    private boolean isHex;

    @Option(
            names = "--database",
            paramLabel = "N",
            description = "Only the keys of this numbered database. Default: all.")
    private @Nullable Integer database;

    @Option(
            names = "--skip-namespace",
            paramLabel = "NAME",
            description = "Leave out the keys of this namespace of the backup. May be repeated.")
    private List<String> skippedNamespaces = new ArrayList<>();

    boolean selectsAll() {
        return Stream.of(namespace, prefix, key, database).allMatch(Objects::isNull);
    }

    boolean namesKeys() {
        return namespace != null || prefix != null || key != null;
    }

    /// Rejects invalid values and combinations of these options.
    void validate(CommandLine command) {
        long selectorCount =
                Stream.of(namespace, prefix, key).filter(Objects::nonNull).count();
        if (selectorCount > 1) {
            throw new ParameterException(command, "Give only one of --namespace, --prefix and --key.");
        } else if (selectorCount > 0 && !skippedNamespaces.isEmpty()) {
            throw new ParameterException(
                    command, "--skip-namespace cannot be combined with --namespace, --prefix or --key.");
        } else if (selectorCount == 0 && newName != null) {
            throw new ParameterException(command, "--as needs --namespace, --prefix or --key.");
        } else if (namespace != null && newName != null && (newName.isEmpty() || newName.contains(":"))) {
            throw new ParameterException(
                    command, "With --namespace, --as takes the name of a namespace, without a colon.");
        } else if ("".equals(prefix) && (newName == null || newName.isEmpty())) {
            // An empty prefix is useful only with `--as`, which then adds a prefix to every key.
            throw new ParameterException(command, "--prefix is empty. Leave it out to restore all keys.");
        } else if (key != null && "".equals(newName)) {
            throw new ParameterException(command, "--as is empty.");
        } else if (isHex
                && ((prefix == null && key == null)
                        || !Stream.of(prefix, key, newName).allMatch(SelectionOptions::isHexOrAbsent))) {
            throw new ParameterException(command, "--hex needs --prefix or --key, with two digits for each byte.");
        } else if (database != null && (database < 0 || database >= Key.DATABASES)) {
            throw new ParameterException(command, "--database must be from 0 to " + (Key.DATABASES - 1) + ".");
        }
    }

    int databaseMask() {
        return database == null ? Key.ALL_DATABASES : 1 << database;
    }

    /// Fails if a namespace to leave out is mistyped, because it would then be restored.
    void requireSkippedIn(List<Manifest> backups) throws CommandFailed {
        for (String name : skippedNamespaces) {
            if (backups.stream()
                    .noneMatch(backup -> backup.state().namespaceNames().contains(name))) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "no backup has the namespace " + KeyNames.maskControlCharacters(name) + " of --skip-namespace");
            }
        }
    }

    /// @param allNamespaces the namespaces of the backup
    Selection toSelection(List<String> allNamespaces) throws CommandFailed {
        int databaseMask = databaseMask();
        if (namespace != null) {
            if (!allNamespaces.contains(namespace)) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        "the backup has no namespace " + namespace + ", only " + String.join(", ", allNamespaces)
                                + ". If it was removed, bin/murmur backup list shows the backups and moments that have"
                                + " it");
            }
            String newNamespace = Objects.requireNonNullElse(newName, namespace);
            return new Selection(
                    Selection.Kind.NAMESPACE,
                    List.of(namespace),
                    Selection.prefixOf(namespace),
                    Selection.prefixOf(newNamespace),
                    databaseMask);
        }
        String keyOrPrefix = key == null ? prefix : key;
        if (keyOrPrefix == null) {
            List<String> rest = allNamespaces.stream()
                    .filter(name -> !skippedNamespaces.contains(name))
                    .toList();
            if (rest.isEmpty() && !allNamespaces.isEmpty()) {
                throw new CommandFailed(ExitCode.USAGE, "--skip-namespace leaves out all namespaces of the backup");
            }
            return new Selection(Selection.Kind.ALL, rest, Value.EMPTY, Value.EMPTY, databaseMask);
        }
        return new Selection(
                key == null ? Selection.Kind.PREFIX : Selection.Kind.KEY,
                namespacesMatching(new String(bytesOf(keyOrPrefix).bytes(), StandardCharsets.UTF_8), allNamespaces),
                bytesOf(keyOrPrefix),
                bytesOf(Objects.requireNonNullElse(newName, keyOrPrefix)),
                databaseMask);
    }

    private static boolean isHexOrAbsent(@Nullable String text) {
        return text == null || (text.length() % 2 == 0 && text.chars().allMatch(HexFormat::isHexDigit));
    }

    private Value bytesOf(String text) {
        return isHex ? Value.ofOwned(HexFormat.of().parseHex(text)) : Value.of(text);
    }

    /// Returns the namespaces that can contain keys with the prefix `keyOrPrefix`.
    private static List<String> namespacesMatching(String keyOrPrefix, List<String> allNamespaces) {
        int colon = keyOrPrefix.indexOf(':');
        if (colon >= 0) {
            String prefixNamespace = keyOrPrefix.substring(0, colon);
            return List.of(allNamespaces.contains(prefixNamespace) ? prefixNamespace : Selection.DEFAULT_NAMESPACE);
        }
        // Without a colon, the text may be the start of a namespace's name, or of a key in the default namespace.
        return allNamespaces.stream()
                .filter(name -> name.equals(Selection.DEFAULT_NAMESPACE) || name.startsWith(keyOrPrefix))
                .toList();
    }
}
