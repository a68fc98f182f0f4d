package io.murmur.access.rules;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A user as separate rights, so that concurrent changes merge. Immutable. [RightsEditor] applies changes, and
/// `src/main/java/io/murmur/access/DESIGN.md` explains the rules.
///
/// Times are hybrid: wall-clock milliseconds, followed by a counter of [#COUNTER_BITS] bits.
public final class UserRights implements UserRecord {

    static final int COUNTER_BITS = 16;

    /// The kinds of rights, in the order of their encoding.
    enum Kind {
        /// [#EXISTS], [#DELETED], [#ON] and [#NOPASS].
        FLAGS,
        /// Salted hashes.
        PASSWORDS,
        /// Rules such as `~shop:*`.
        KEYS,
        /// Rules such as `&news`.
        CHANNELS,
        /// The commands and categories of `+` rules. The floor is the latest `-@all`.
        ALLOWED,
        /// The commands and categories of the other `-` rules, all as revocations.
        DENIED
    }

    static final String EXISTS = "exists";
    /// Never granted. Its time is that of the latest deletion.
    static final String DELETED = "deleted";

    static final String ON = "on";
    static final String NOPASS = "nopass";

    static final UserRights NONE = new UserRights(_ -> Grants.NONE);

    /// A command rule with its times.
    ///
    /// @param rank the time that decides between rules that overlap
    /// @param madeAt the time at which the rule was given
    private record TimedRule(CommandRule rule, long rank, long madeAt) {

        boolean overrulesGrant(TimedRule other) {
            return other.rule.allows() && rank > other.rank && rule.conflictsWith(other.rule);
        }

        boolean overrulesLater(TimedRule other) {
            // Two nodes whose clocks are behind can give their rules the same time.
            return rank > other.rank && madeAt <= other.madeAt && rule.conflictsWith(other.rule);
        }
    }

    private final Map<Kind, Grants> byKind = new EnumMap<>(Kind.class);

    /// @param grants is called for each kind, in order
    UserRights(Function<Kind, Grants> grants) {
        for (Kind kind : Kind.values()) {
            byKind.put(kind, grants.apply(kind));
        }
    }

    Grants get(Kind kind) {
        return byKind.getOrDefault(kind, Grants.NONE);
    }

    UserRights with(Kind changed, Grants grants) {
        return new UserRights(kind -> kind == changed ? grants : get(kind));
    }

    boolean has(String flag) {
        return get(Kind.FLAGS).get(flag).isGranted();
    }

    UserRights join(UserRights other) {
        return new UserRights(kind -> get(kind).join(other.get(kind)));
    }

    long latestTime() {
        return byKind.values().stream().mapToLong(Grants::latestTime).reduce(0, Math::max);
    }

    long latestMillis() {
        return latestTime() >> COUNTER_BITS;
    }

    boolean hasDeletionAfterCreationOf(UserRights earlier) {
        return get(Kind.FLAGS).get(DELETED).revokedAt()
                > earlier.get(Kind.FLAGS).get(EXISTS).revokedAt();
    }

    @Override
    public UserRights rights() {
        return this;
    }

    @Override
    public @Nullable String text() {
        if (!has(EXISTS)) {
            return null;
        }
        UserEditor editor = new UserEditor(User.withoutPermissions(""), null);
        // `nopass` comes before the passwords, so that a concurrent password cancels it.
        List.of(ON, NOPASS).stream().filter(this::has).forEach(editor::apply);
        get(Kind.PASSWORDS).granted().forEach(hash -> editor.apply("#" + hash));
        get(Kind.KEYS).granted().forEach(editor::applyUnlessCovered);
        get(Kind.CHANNELS).granted().forEach(editor::applyUnlessCovered);
        commandRules().forEach(timed -> editor.apply(timed.rule().toString()));
        return editor.build().text();
    }

    boolean hasSameCommandRules(UserRights other) {
        return commandRules().stream()
                .map(TimedRule::rule)
                .toList()
                .equals(other.commandRules().stream().map(TimedRule::rule).toList());
    }

    /// Returns the command rules in an order in which the last matching rule wins. That is the order in which they
    /// were given, unless a `+` rule would then override a `-` rule that it has not lifted.
    private List<TimedRule> commandRules() {
        List<TimedRule> rules = new ArrayList<>();
        get(Kind.DENIED)
                .entries()
                .forEach((name, entry) ->
                        rules.add(new TimedRule(new CommandRule(false, name), entry.revokedAt(), entry.revokedAt())));
        Grants allowed = get(Kind.ALLOWED);
        for (String name : allowed.granted()) {
            Grants.Entry entry = allowed.get(name);
            rules.add(new TimedRule(new CommandRule(true, name), entry.revokedAt(), entry.grantedAt()));
        }
        if (rules.stream().anyMatch(rule -> rules.stream().anyMatch(rule::overrulesLater))) {
            rules.sort(Comparator.comparingLong(TimedRule::rank).thenComparingLong(TimedRule::madeAt));
        } else {
            // A denial from before the last `-@all` is still needed if that has spared a grant which it overrules.
            List<TimedRule> all = List.copyOf(rules);
            rules.removeIf(rule -> !rule.rule().allows()
                    && rule.madeAt() < allowed.floor()
                    && all.stream().noneMatch(rule::overrulesGrant));
            rules.sort(Comparator.comparingLong(TimedRule::madeAt));
        }
        return rules;
    }

    void writeTo(BytesWriter out) {
        byKind.values().forEach(grants -> grants.writeTo(out));
    }

    /// @throws io.murmur.bytes.MalformedBytes if the bytes or the rules in them are not valid
    static UserRights readFrom(BytesReader in) {
        UserRights rights = new UserRights(_ -> Grants.readFrom(in));
        // Building the text validates the rules.
        String _ = rights.text();
        return rights;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof UserRights rights && byKind.equals(rights.byKind);
    }

    @Override
    public int hashCode() {
        return List.copyOf(byKind.values()).hashCode();
    }

    /// Omits the passwords.
    @Override
    public String toString() {
        StringJoiner joiner = new StringJoiner(", ", "[", "]");
        byKind.forEach((kind, grants) -> joiner.add(
                kind + " " + (kind == Kind.PASSWORDS ? grants.granted().size() : grants.granted())));
        return joiner.toString();
    }
}
