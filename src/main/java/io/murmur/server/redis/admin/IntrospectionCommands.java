package io.murmur.server.redis.admin;

import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.resp.GlobPattern;
import io.murmur.resp.KeyPositions;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// Implements `COMMAND` and its subcommands. They describe the commands of the server, so that clients can find the
/// keys among the arguments.
///
/// The full list also contains the commands that Murmur does not support. Some clients never send a command that is
/// missing from the list, so their users would not see the error that explains why it is unsupported. Requests for
/// specific commands, or for the list of names, return only supported commands.
final class IntrospectionCommands {

    private final CommandTable table;
    private final Reply allCommands;
    private final Reply allDocs;

    IntrospectionCommands(CommandTable table) {
        this.table = table;
        this.allCommands =
                new Reply.Array(table.commands().stream().map(this::describe).toList());
        this.allDocs = docsOf(table.served());
    }

    private static Reply flags(String... names) {
        return new Reply.Set(Stream.of(names).<Reply>map(Reply.Simple::new).toList());
    }

    void allCommands(Call call) {
        call.answer(allCommands);
    }

    void count(Call call) {
        call.answer(Reply.number(table.commands().size()));
    }

    void info(Call call) {
        Request request = call.request();
        if (request.size() == 2) {
            call.answer(allCommands);
            return;
        }
        List<Reply> results = new ArrayList<>();
        for (int i = 2; i < request.size(); i++) {
            // Clients write a subcommand as `client|list`. The table calls it `CLIENT LIST`.
            CommandFacts facts = table.find(request.text(i).replace('|', ' '));
            results.add(facts == null || !facts.isServed() ? Replies.NULL : describe(facts));
        }
        call.answer(new Reply.Array(results));
    }

    void docs(Call call) {
        Request request = call.request();
        if (request.size() == 2) {
            call.answer(allDocs);
            return;
        }
        List<CommandFacts> results = new ArrayList<>();
        for (int i = 2; i < request.size(); i++) {
            CommandFacts facts = table.find(request.text(i).replace('|', ' '));
            if (facts != null && facts.isServed() && !results.contains(facts)) {
                results.add(facts);
            }
        }
        call.answer(docsOf(results));
    }

    void list(Call call) {
        Request request = call.request();
        GlobPattern pattern = null;
        String category = null;
        if (request.size() == 5 && request.is(2, "FILTERBY") && request.is(3, "PATTERN")) {
            pattern = new GlobPattern(request.text(4).toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8));
        } else if (request.size() == 5 && request.is(2, "FILTERBY") && request.is(3, "ACLCAT")) {
            category = request.text(4).toLowerCase(Locale.ROOT);
        } else if (request.size() == 5 && request.is(2, "FILTERBY") && request.is(3, "MODULE")) {
            call.answer(Replies.EMPTY_ARRAY);
            return;
        } else if (request.size() > 2) {
            call.answer(Reply.error("syntax error"));
            return;
        }
        List<String> names = new ArrayList<>();
        for (CommandFacts facts : table.all()) {
            byte[] name = facts.displayName().getBytes(StandardCharsets.UTF_8);
            if (facts.isServed()
                    && (pattern == null || pattern.matches(name))
                    && (category == null || facts.categories().contains(category))) {
                names.add(facts.displayName());
            }
        }
        call.answer(Reply.texts(names));
    }

    void keys(Call call) {
        replyWithKeys(call, (_, key) -> key);
    }

    void keysAndFlags(Call call) {
        replyWithKeys(call, (use, key) -> Reply.array(key, flagsOf(use)));
    }

    private static Reply flagsOf(KeyPositions.Use use) {
        return switch (use) {
            case LOOK -> flags("RO");
            case READ -> flags("RO", "access");
            case WRITE -> flags("RW", "update");
            case BOTH -> flags("RW", "access", "update");
        };
    }

    /// Replies with the keys of the command that follows `COMMAND GETKEYS`. `toReply` formats each key.
    private void replyWithKeys(Call call, BiFunction<KeyPositions.Use, Reply, Reply> toReply) {
        Request innerRequest = call.request().subRequest(2);
        CommandFacts subcommand = table.findSubcommand(innerRequest);
        CommandFacts facts = subcommand == null ? table.find(innerRequest.bytesAt(0)) : subcommand;
        if (facts == null || (table.isContainer(facts) && innerRequest.size() > 1 && !innerRequest.is(1, "HELP"))) {
            call.answer(Reply.error("Invalid command specified"));
        } else if (!facts.keys().hasKeys() || facts.group().equals("pubsub")) {
            // The command table has the positions of shard channels, but these are not keys.
            call.answer(Reply.error("The command has no key arguments"));
        } else if (!facts.acceptsArgumentCount(innerRequest.size())) {
            call.answer(Reply.error("Invalid number of arguments specified for command"));
        } else {
            List<Reply> keys = new ArrayList<>();
            for (int keyIndex : facts.keys().positionsIn(innerRequest)) {
                // `keys.size()` is the position of this key among the keys of the command.
                keys.add(toReply.apply(
                        facts.useOfKey(keys.size(), innerRequest), Reply.bulk(innerRequest.bytesAt(keyIndex))));
            }
            call.answer(new Reply.Array(keys));
        }
    }

    /// Describes a command with the ten elements that Redis 7 returns: name, arity, flags, first key, last key, step,
    /// ACL categories, tips, key specifications and subcommands.
    private Reply describe(CommandFacts facts) {
        List<Reply> flags = new ArrayList<>();
        facts.flags().forEach(flag -> flags.add(new Reply.Simple(flag)));
        if (facts.keys().areMovable()) {
            flags.add(new Reply.Simple("movablekeys"));
        }
        List<Reply> categories = new ArrayList<>();
        facts.categories().forEach(category -> categories.add(new Reply.Simple("@" + category)));
        List<Reply> subcommands = new ArrayList<>();
        if (!facts.isSubcommand()) {
            table.subcommandsOf(facts).forEach(subcommand -> subcommands.add(describe(subcommand)));
        }
        return Reply.array(
                Reply.bulk(facts.displayName()),
                Reply.number(facts.arity()),
                new Reply.Set(flags),
                Reply.number(facts.keys().first()),
                Reply.number(facts.keys().last()),
                Reply.number(facts.keys().step()),
                new Reply.Set(categories),
                new Reply.Set(List.of()),
                new Reply.Set(List.of()),
                new Reply.Array(subcommands));
    }

    private Reply docsOf(List<CommandFacts> commands) {
        List<Reply> pairs = new ArrayList<>();
        for (CommandFacts facts : commands) {
            List<Reply> document = new ArrayList<>(List.of(
                    Reply.bulk("summary"),
                    Reply.bulk((facts.summary() + " " + facts.meaning()).strip()),
                    Reply.bulk("group"),
                    Reply.bulk(facts.group())));
            List<CommandFacts> subcommands = facts.isSubcommand() ? List.of() : table.servedSubcommandsOf(facts);
            if (!subcommands.isEmpty()) {
                document.add(Reply.bulk("subcommands"));
                document.add(docsOf(subcommands));
            }
            pairs.add(Reply.bulk(facts.displayName()));
            pairs.add(new Reply.Map(document));
        }
        return new Reply.Map(pairs);
    }
}
