package io.murmur.access.rules;

import io.murmur.access.rules.Grants.Entry;
import io.murmur.access.rules.UserRights.Kind;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Turns the rules of one `ACL SETUSER` into grants and revocations of [UserRights]. Without concurrent changes, the
/// result is the same user that [UserEditor] builds. That class must have accepted the rules.
public final class RightsEditor {

    /// The number of removed passwords that a user remembers one by one.
    static final int REMOVED_PASSWORDS_MAX = 16;

    /// The rights that the user `default` has on every node before its first change.
    private static final UserRights OPEN_DEFAULT =
            new RightsEditor(UserRights.NONE, 0, Safeguards.ALL).apply(List.of(User.OPEN_RULES.split(" ")));

    private final UserRights original;
    private final Safeguards safeguards;
    private UserRights rights;
    private long time;
    /// The rules that follow the current one.
    private List<String> laterRules = List.of();
    /// Whether a `+` rule has lifted a `-` rule of this command.
    private boolean liftsOwnDenial;

    private RightsEditor(UserRights original, long millis, Safeguards safeguards) {
        this.original = original;
        this.safeguards = safeguards;
        this.rights = original;
        this.time = Math.max(original.latestTime(), millis << UserRights.COUNTER_BITS);
    }

    /// Creates or changes a user.
    ///
    /// @param record what this node knows about the user
    /// @param rules valid rules, with salted hashes in place of passwords
    /// @param millis the wall-clock time
    /// @param safeguards the enabled safety rules. Only tests disable any
    public static UserRights edit(
            String name, @Nullable UserRecord record, List<String> rules, long millis, Safeguards safeguards) {
        UserRights known =
                record != null ? record.rights() : name.equals(User.DEFAULT) ? OPEN_DEFAULT : UserRights.NONE;
        if (record instanceof UserRights && !known.has(UserRights.EXISTS)) {
            // A change that was concurrent with the deletion has left rights, which the new user must not inherit.
            known = known.join(deleted(known.latestTime() + 1));
        }
        return new RightsEditor(known, millis, safeguards).apply(rules);
    }

    /// Returns rights that revoke everything before the change, and then grant what its text says.
    static UserRights convert(WholeUser change) {
        long time = Math.max(0, change.millis()) << UserRights.COUNTER_BITS;
        String text = change.text();
        if (text == null) {
            return deleted(time);
        }
        UserRights empty = new UserRights(_ -> Grants.allRevoked(time));
        // The change is not a deletion, so it closes no connections.
        empty = empty.with(Kind.FLAGS, empty.get(Kind.FLAGS).with(UserRights.DELETED, Entry.revoked(0)));
        return new RightsEditor(empty, 0, Safeguards.ALL).apply(validRulesOf(text));
    }

    private static List<String> validRulesOf(String text) {
        try {
            return List.of(User.parse("", text).text().split(" "));
        } catch (MalformedBytes unknown) {
            // A user with a rule that this version does not know has no permissions.
            return List.of();
        }
    }

    private static UserRights deleted(long time) {
        return new UserRights(_ -> Grants.allRevoked(time));
    }

    private UserRights apply(List<String> rules) {
        grantOnce(Kind.FLAGS, UserRights.EXISTS);
        for (int index = 0; index < rules.size(); index++) {
            laterRules = rules.subList(index + 1, rules.size());
            apply(rules.get(index));
        }
        if (liftsOwnDenial
                && rights.hasSameCommandRules(original)
                && safeguards.has(Safeguard.REPEATED_RIGHT_IS_NO_GRANT)) {
            // With new times, the `+info` of a repeated `-@dangerous +info` would also lift a concurrent `-info`.
            rights = rights.with(Kind.ALLOWED, original.get(Kind.ALLOWED)).with(Kind.DENIED, original.get(Kind.DENIED));
        }
        return rights.with(Kind.PASSWORDS, rights.get(Kind.PASSWORDS).folded(REMOVED_PASSWORDS_MAX));
    }

    private void apply(String rule) {
        String argument = rule.substring(1);
        switch (rule.charAt(0)) {
            case '~', '%' -> grant(Kind.KEYS, rule, 0);
            case '&' -> grantOnce(Kind.CHANNELS, rule);
            case '+' -> allow(CommandRule.parse(true, argument));
            case '-' -> deny(CommandRule.parse(false, argument));
            case '#' -> addPassword(argument);
            case '!' -> revoke(Kind.PASSWORDS, argument);
            default -> applyKeyword(rule.toLowerCase(Locale.ROOT));
        }
    }

    private void applyKeyword(String keyword) {
        switch (keyword) {
            case "on" -> grantOnce(Kind.FLAGS, UserRights.ON);
            case "off" -> revoke(Kind.FLAGS, UserRights.ON);
            case "nopass" -> {
                // Spare a concurrent password. It revokes `nopass`, so the user would be left with neither.
                rights.get(Kind.PASSWORDS).granted().forEach(hash -> revoke(Kind.PASSWORDS, hash));
                grantOnce(Kind.FLAGS, UserRights.NOPASS);
            }
            case "resetpass" -> {
                revoke(Kind.FLAGS, UserRights.NOPASS);
                revokeAll(Kind.PASSWORDS);
            }
            case "allkeys" -> apply("~*");
            case "resetkeys" -> revokeAll(Kind.KEYS);
            case "allchannels" -> apply("&*");
            case "resetchannels" -> revokeAll(Kind.CHANNELS);
            case "allcommands" -> apply("+@all");
            case "nocommands" -> apply("-@all");
            case "reset" ->
                List.of("off", "resetpass", "resetkeys", "resetchannels", "nocommands")
                        .forEach(this::applyKeyword);
            default -> {
                // The remaining keywords have no effect.
            }
        }
    }

    private void addPassword(String hash) {
        revoke(Kind.FLAGS, UserRights.NOPASS);
        Grants passwords = rights.get(Kind.PASSWORDS);
        if (!passwords.get(hash).isGranted()) {
            // Stay ahead of the floor, which a concurrent removal of another password may raise by folding.
            boolean isKnown = original.get(Kind.PASSWORDS).entries().containsKey(hash);
            grant(Kind.PASSWORDS, hash, isKnown ? 0 : passwords.revocationBehind(REMOVED_PASSWORDS_MAX / 2));
        }
    }

    /// Lifts the known `-` rules that the rule may override, except those that this command repeats afterwards.
    private void allow(CommandRule rule) {
        long lifted = 0;
        for (Map.Entry<String, Entry> entry : rights.get(Kind.DENIED).entries().entrySet()) {
            CommandRule denial = new CommandRule(false, entry.getKey());
            if (denial.conflictsWith(rule) && laterRules.stream().noneMatch(denial.toString()::equalsIgnoreCase)) {
                lifted = Math.max(lifted, entry.getValue().revokedAt());
            }
        }
        liftsOwnDenial |= lifted > original.latestTime();
        grant(Kind.ALLOWED, rule.name(), lifted);
    }

    private void deny(CommandRule rule) {
        if (rule.name().equals(CommandRule.ALL)) {
            revokeAll(Kind.ALLOWED);
        } else {
            revoke(Kind.DENIED, rule.name());
        }
    }

    /// Grants a right that keeps its place in the user's text if it is granted already.
    private void grantOnce(Kind kind, String right) {
        if (!rights.get(kind).get(right).isGranted()) {
            grant(kind, right, 0);
        }
    }

    /// @param lifted the time of a revocation to lift, besides that of the right itself
    private void grant(Kind kind, String right, long lifted) {
        // A command that resets a user and then repeats one of its rights has not revoked that right, so it has
        // nothing to lift.
        Entry before = original.get(kind).get(right);
        boolean isRepeated = (kind == Kind.KEYS ? hadKeyRule(right) : before.isGranted())
                && safeguards.has(Safeguard.REPEATED_RIGHT_IS_NO_GRANT);
        long revokedAt =
                Math.max(lifted, (isRepeated ? before : rights.get(kind).get(right)).revokedAt());
        time++;
        set(kind, right, new Entry(safeguards.has(Safeguard.REVOCATION_BEATS_GRANT) ? revokedAt : time, time));
    }

    /// Returns whether the user had the rights of a key rule before this command, in any spelling.
    private boolean hadKeyRule(String rule) {
        String modes = original.get(Kind.KEYS).granted().stream()
                .filter(other -> patternOf(other).equals(patternOf(rule)))
                .map(RightsEditor::modesOf)
                .collect(Collectors.joining());
        return modesOf(rule).chars().allMatch(mode -> modes.indexOf(mode) >= 0);
    }

    private static String patternOf(String keyRule) {
        return keyRule.substring(keyRule.indexOf('~') + 1);
    }

    private static String modesOf(String keyRule) {
        int end = keyRule.indexOf('~');
        return end <= 1 ? "RW" : keyRule.substring(1, end).toUpperCase(Locale.ROOT);
    }

    private void revoke(Kind kind, String right) {
        time++;
        set(kind, right, Entry.revoked(time));
    }

    private void revokeAll(Kind kind) {
        time++;
        rights = rights.with(kind, Grants.allRevoked(time));
    }

    private void set(Kind kind, String right, Entry entry) {
        rights = rights.with(kind, rights.get(kind).with(right, entry));
    }
}
