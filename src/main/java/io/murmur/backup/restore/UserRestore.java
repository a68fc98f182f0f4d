package io.murmur.backup.restore;

import io.murmur.backup.load.KeyNames;
import io.murmur.backup.load.TargetSession;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.Resp;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Restores the ACL users of a backup. The constructor plans the changes, and [#apply] makes them.
final class UserRestore {

    private static final String DEFAULT_USER = "default";

    /// The text by which to recognize the error for a user that is defined in the node's configuration.
    private static final String CONFIGURED_USER_ERROR = "murmur.access.users";

    private final TargetSession session;
    /// The users that differ from the backup, and stay unchanged because `--replace` was not given.
    private final List<String> keptWithoutReplace = new ArrayList<>();
    /// The users that stay unchanged, because the backup would let them log in without a password.
    private final List<String> keptToProtectPassword = new ArrayList<>();

    /// The rules of the users to create or overwrite, by user name.
    private final Map<String, List<String>> rulesToApply = new LinkedHashMap<>();

    /// Compares the users of the backup with those of the cluster.
    UserRestore(List<String> lines, TargetSession session, boolean replaces)
            throws CommandFailed, InterruptedException {
        this.session = session;
        Map<String, List<String>> currentRules =
                rulesByName(Resp.elements(session.sendOrThrow(0, "ACL", "LIST")).stream()
                        .map(Resp::text)
                        .toList());
        rulesByName(lines).forEach((name, rules) -> {
            if (rules.equals(currentRules.get(name))) {
                return;
            } else if (currentRules.containsKey(name) && !replaces) {
                keptWithoutReplace.add(name);
            } else if (needsNoPassword(rules) && !needsNoPassword(currentRules.getOrDefault(name, rules))) {
                // For a user that the cluster lacks, both sides test the same rules, so the user is created.
                keptToProtectPassword.add(name);
            } else {
                rulesToApply.put(name, rules);
            }
        });
        // Change the logged-in user last, because that user may lose the permission to change the others.
        String currentUser = Resp.text(session.sendOrThrow(0, "ACL", "WHOAMI"));
        List<String> ownRules = rulesToApply.remove(currentUser);
        if (ownRules != null) {
            rulesToApply.put(currentUser, ownRules);
        }
    }

    private static boolean needsNoPassword(List<String> rules) {
        return rules.contains("on") && rules.contains("nopass");
    }

    /// Parses lines of the form `user NAME RULE...`.
    private static Map<String, List<String>> rulesByName(List<String> lines) {
        Map<String, List<String>> rules = new LinkedHashMap<>();
        for (String line : lines) {
            List<String> arguments = List.of(line.split(" +"));
            rules.put(arguments.get(1), arguments.subList(2, arguments.size()));
        }
        return rules;
    }

    /// Prints the users that differ from the backup, for a restore that does not change any users.
    void printSkipped(PrintWriter out) {
        List<String> names = Stream.of(rulesToApply.keySet(), keptWithoutReplace, keptToProtectPassword)
                .flatMap(Collection::stream)
                .sorted()
                .toList();
        if (!names.isEmpty()) {
            out.println("Users that were deleted or changed since the backup, and are not restored without --users: "
                    + String.join(", ", names) + ".");
        }
    }

    void printPlan(PrintWriter out) {
        if (!rulesToApply.isEmpty()) {
            out.println("Users to restore: " + String.join(", ", rulesToApply.keySet()) + ".");
        }
        if (!keptWithoutReplace.isEmpty()) {
            out.println("Users that differ from the backup, and stay as they are without --replace: "
                    + String.join(", ", keptWithoutReplace) + ".");
        }
        if (!keptToProtectPassword.isEmpty()) {
            out.println("Users that stay as they are, because the backup would let them log in without a password: "
                    + String.join(", ", keptToProtectPassword) + ".");
        }
        if (keptWithoutReplace.contains(DEFAULT_USER)) {
            out.println("Warning: the user default does not get the password and the rules that it has in the backup.");
        }
    }

    void apply(PrintWriter out) throws CommandFailed, InterruptedException {
        int restored = 0;
        for (Map.Entry<String, List<String>> user : rulesToApply.entrySet()) {
            Object[] arguments = Stream.concat(
                            // `reset` removes the user's current rules, so that only those of the backup remain.
                            Stream.of("ACL", "SETUSER", user.getKey(), "reset"), user.getValue().stream())
                    .toArray();
            if (!(session.send(0, arguments) instanceof Reply.Failure failure)) {
                restored++;
            } else if (failure.text().contains(CONFIGURED_USER_ERROR)) {
                out.println(
                        "The user " + user.getKey() + " is set in the configuration of the node, and stays as it is.");
            } else {
                throw new CommandFailed(
                        ExitCode.FAILURE, "the cluster has refused the user " + user.getKey() + ": " + failure.text());
            }
        }
        if (restored > 0) {
            out.println("Restored " + KeyNames.count(restored, "user") + ".");
        }
    }
}
