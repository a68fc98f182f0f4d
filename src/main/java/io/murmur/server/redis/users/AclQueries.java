package io.murmur.server.redis.users;

import io.murmur.access.Audit;
import io.murmur.access.Users;
import io.murmur.access.rules.Refusal;
import io.murmur.access.rules.User;
import io.murmur.resp.CommandError;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.AccessLog;
import io.murmur.server.redis.command.Call;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Implements the subcommands of `ACL` that do not change users.
final class AclQueries {

    private static final int WRAPPERS_MAX = 3;
    private static final int DEFAULT_PASSWORD_BITS = 256;
    private static final int PASSWORD_BITS_MAX = 4096;
    private static final int DEFAULT_LOG_ENTRIES = 10;

    private final Users users;
    private final AccessLog log;
    private final CommandTable table;
    private final InstantSource clock;
    private final SecureRandom random = new SecureRandom();

    AclQueries(Users users, AccessLog log, CommandTable table, InstantSource clock) {
        this.users = users;
        this.log = log;
        this.table = table;
        this.clock = clock;
    }

    void categories(Call call) {
        Request request = call.request();
        if (request.size() == 2) {
            call.answer(Reply.texts(CommandFacts.CATEGORIES));
            return;
        }
        requireAtMostOneArgument(request);
        String category = request.text(2).toLowerCase(Locale.ROOT);
        if (!CommandFacts.CATEGORIES.contains(category)) {
            call.answer(Reply.error("Unknown category '" + request.text(2) + "'"));
            return;
        }
        call.answer(Reply.texts(table.all().stream()
                .filter(facts -> facts.isServed() && facts.categories().contains(category))
                .map(CommandFacts::displayName)
                .toList()));
    }

    private static void requireAtMostOneArgument(Request request) {
        if (request.size() > 3) {
            throw new CommandError(
                    "unknown subcommand or wrong number of arguments for '" + request.text(1) + "'. Try ACL HELP.");
        }
    }

    void dryRun(Call call) {
        User user = users.find(call.request().text(2));
        if (user == null) {
            call.answer(Reply.error("User '" + call.request().text(2) + "' not found"));
        } else {
            Refusal refusal = refusalOf(user, call.request().subRequest(3));
            call.answer(refusal == null ? Replies.OK : Reply.bulk(refusal.message()));
        }
    }

    /// Checks whether a user may run a command, including any commands that it wraps. Returns the reason for the
    /// denial, or null if the command is allowed.
    private @Nullable Refusal refusalOf(User user, Request outermost) {
        Request request = outermost;
        boolean isFenced = false;
        for (int depth = 0; depth <= WRAPPERS_MAX; depth++) {
            CommandFacts subcommand = table.findSubcommand(request);
            CommandFacts facts = subcommand == null ? table.find(request.bytesAt(0)) : subcommand;
            if (facts == null) {
                throw new CommandError("Command '" + request.text(0) + "' not found");
            }
            // The index at which the wrapped command starts, or 0 if this command wraps none.
            int wrappedIndex = switch (facts.name()) {
                case "KV.DELAYS" -> 1;
                case "KV.FENCE" -> 2;
                case "KV.ONCE" -> request.size() > 2 && request.is(2, "SEQ") ? 4 : 2;
                default -> 0;
            };
            if (!facts.acceptsArgumentCount(request.size()) || wrappedIndex >= request.size()) {
                throw new CommandError("wrong number of arguments for '" + facts.displayName() + "' command");
            }
            Refusal refusal = user.refusal(facts, request);
            if (refusal != null || wrappedIndex == 0) {
                return refusal == null && isFenced ? user.fenceRefusal(facts, request) : refusal;
            }
            isFenced = facts.name().equals("KV.FENCE");
            request = request.subRequest(wrappedIndex);
        }
        throw new CommandError("KV.DELAYS, KV.ONCE and KV.FENCE can each wrap a command only once");
    }

    void generatePassword(Call call) {
        Request request = call.request();
        requireAtMostOneArgument(request);
        long bits = request.size() == 2 ? DEFAULT_PASSWORD_BITS : request.number(2);
        if (bits < 1 || bits > PASSWORD_BITS_MAX) {
            throw new CommandError("ACL GENPASS argument must be the number of bits for the output password,"
                    + " a positive number up to " + PASSWORD_BITS_MAX);
        }
        byte[] bytes = new byte[PASSWORD_BITS_MAX / Byte.SIZE];
        random.nextBytes(bytes);
        // Each hexadecimal digit holds four bits. The number of digits is rounded up.
        int digits = ((int) bits + 3) / 4;
        call.answer(Reply.bulk(HexFormat.of().formatHex(bytes).substring(0, digits)));
    }

    void user(Call call) {
        User user = users.find(call.request().text(2));
        if (user == null) {
            call.answer(Replies.NULL);
            return;
        }
        List<Reply> flags = new ArrayList<>();
        flags.add(Reply.bulk(user.isEnabled() ? "on" : "off"));
        if (user.needsNoPassword()) {
            flags.add(Reply.bulk("nopass"));
        }
        call.answer(Reply.map(
                Reply.bulk("flags"), new Reply.Set(flags),
                Reply.bulk("passwords"), Reply.texts(user.passwords()),
                Reply.bulk("commands"), Reply.bulk(user.commandRules()),
                Reply.bulk("keys"), Reply.bulk(user.keyRules()),
                Reply.bulk("channels"), Reply.bulk(user.channelRules()),
                Reply.bulk("selectors"), Replies.EMPTY_ARRAY));
    }

    void list(Call call) {
        call.answer(Reply.texts(users.all().stream()
                .map(user -> "user " + user.name() + " " + user.text())
                .toList()));
    }

    void userNames(Call call) {
        call.answer(Reply.texts(users.all().stream().map(User::name).toList()));
    }

    void whoAmI(Call call) {
        call.answer(Reply.bulk(call.session().user().name()));
    }

    void log(Call call) {
        Request request = call.request();
        requireAtMostOneArgument(request);
        if (request.size() == 3 && request.is(2, "RESET")) {
            log.clear();
            call.answer(Replies.OK);
            return;
        }
        long count = request.size() == 2 ? DEFAULT_LOG_ENTRIES : Math.max(0, request.number(2));
        call.answer(
                new Reply.Array(log.newest(count).stream().map(this::toReply).toList()));
    }

    private Reply toReply(AccessLog.Entry entry) {
        AccessLog.Subject subject = entry.subject();
        return Reply.map(
                Reply.bulk("count"), Reply.number(entry.count()),
                Reply.bulk("reason"), Reply.bulk(reasonName(subject.reason())),
                Reply.bulk("context"), Reply.bulk(subject.isQueued() ? "multi" : "toplevel"),
                Reply.bulk("object"), Reply.bulk(subject.object()),
                Reply.bulk("username"), Reply.bulk(subject.user()),
                Reply.bulk("age-seconds"), new Reply.Real((clock.millis() - entry.createdMillis()) / 1000.0),
                Reply.bulk("client-info"), Reply.bulk(entry.client()),
                Reply.bulk("entry-id"), Reply.number(entry.id()),
                Reply.bulk("timestamp-created"), Reply.number(entry.createdMillis()),
                Reply.bulk("timestamp-last-updated"), Reply.number(entry.updatedMillis()));
    }

    private static String reasonName(Audit.Reason reason) {
        return switch (reason) {
            case TLS, LOGIN, PASSWORD -> "auth";
            case COMMAND -> "command";
            case KEY -> "key";
            case CHANNEL -> "channel";
        };
    }
}
