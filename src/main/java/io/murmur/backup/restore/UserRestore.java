package io.murmur.backup.restore;

import io.murmur.backup.load.KeyNames;
import io.murmur.backup.load.TargetSession;
import io.murmur.resp.Reply;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.tool.redis.Words;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Restores the ACL users of a backup. The constructor plans the changes, and [#apply] makes them.
final class UserRestore {

    private static final String DEFAULT = "default";

    /// The text by which to recognize the error for a user that is defined in the node's configuration.
    private static final String CONFIGURED_USER_ERROR = "murmur.access.users";

    private final TargetSession session;
    /// The users that differ from the backup, and stay unchanged because `--replace` was not given.
    private final List<String> kept = new ArrayList<>();
    /// The users that stay unchanged, because the backup would let them log in without a password.
    private final List<String> keptProtected = new ArrayList<>();

    /// The rules of the users to create or overwrite, by user name.
    private final Map<String, List<String>> changes = new LinkedHashMap<>();

    /// Compares the users of the backup with those of the cluster.
    UserRestore(List<String> lines, TargetSession session, boolean replaces)
            throws CommandFailed, InterruptedException {
        this.session = session;
        Map<String, List<String>> present = rulesByName(Words.elements(session.require(0, "ACL", "LIST")).stream()
                .map(Words::text)
                .toList());
        rulesByName(lines).forEach((name, rules) -> {
            if (rules.equals(present.get(name))) {
                return;
            } else if (present.containsKey(name) && !replaces) {
                kept.add(name);
            // For a user that the cluster lacks, both sides test the same rules, so the user is created.
            } else if (needsNoPassword(rules) && !needsNoPassword(present.getOrDefault(name, rules))) {
                keptProtected.add(name);
            } else {
                changes.put(name, rules);
            }
        });
        // Change the logged-in user last, because that user may lose the permission to change the others.
        String self = Words.text(session.require(0, "ACL", "WHOAMI"));
        List<String> ownRules = changes.remove(self);
        if (ownRules != null) {
            changes.put(self, ownRules);
        }
    }

    private static boolean needsNoPassword(List<String> rules) {
        return rules.contains("on") && rules.contains("nopass");
    }

    /// Parses lines of the form `user NAME RULE...`.
    private static Map<String, List<String>> rulesByName(List<String> lines) {
        Map<String, List<String>> rules = new LinkedHashMap<>();
        for (String line : lines) {
            List<String> words = List.of(line.split(" +"));
            rules.put(words.get(1), words.subList(2, words.size()));
        }
        return rules;
    }

    /// Prints the users that differ from the backup, for a restore that does not change any users.
    void printSkipped(PrintWriter out) {
        List<String> names = Stream.of(changes.keySet(), kept, keptProtected)
                .flatMap(Collection::stream)
                .sorted()
                .toList();
        if (!names.isEmpty()) {
            out.println("Users that were deleted or changed since the backup, and are not restored without --users: "
                    + String.join(", ", names) + ".");
        }
    }

    void printPlan(PrintWriter out) {
        if (!changes.isEmpty()) {
            out.println("Users to restore: " + String.join(", ", changes.keySet()) + ".");
        }
        if (!kept.isEmpty()) {
            out.println("Users that differ from the backup, and stay as they are without --replace: "
                    + String.join(", ", kept) + ".");
        }
        if (!keptProtected.isEmpty()) {
            out.println("Users that stay as they are, because the backup would let them log in without a password: "
                    + String.join(", ", keptProtected) + ".");
        }
        if (kept.contains(DEFAULT)) {
            out.println("Warning: the user default does not get the password and the rules that it has in the backup.");
        }
    }

    void apply(PrintWriter out) throws CommandFailed, InterruptedException {
        int restored = 0;
        for (Map.Entry<String, List<String>> user : changes.entrySet()) {
            Object[] words = Stream.concat(
                            // `reset` removes the user's current rules, so that only those of the backup remain.
                            Stream.of("ACL", "SETUSER", user.getKey(), "reset"), user.getValue().stream())
                    .toArray();
            if (!(session.send(0, words) instanceof Reply.Failure failure)) {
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
