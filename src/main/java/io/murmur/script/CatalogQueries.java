package io.murmur.script;

import io.murmur.encoding.rdb.FunctionPayload;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.GlobPattern;
import io.murmur.resp.MatchLimit;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.script.lua.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Builds the replies to `FUNCTION LIST`, `DUMP` and `STATS`.
public final class CatalogQueries {
    private static final Reply ENGINE = Reply.bulk("LUA");
    private static final int QUOTED_BYTES_MAX = 128;

    private CatalogQueries() {}

    /// Returns the reply to a command whose number of arguments has been checked.
    ///
    /// @throws CommandError if the command is invalid
    public static Reply answer(Request request, Catalog catalog) {
        return switch (request.text(1).toUpperCase(Locale.ROOT)) {
            case "LIST" -> list(request, catalog);
            case "DUMP" ->
                Reply.bulk(FunctionPayload.encode(
                        catalog.libraries().stream().map(Library::source).toList()));
            case "STATS" -> statistics(catalog);
            default -> throw new IllegalArgumentException("FUNCTION " + request.text(1) + " is not a query");
        };
    }

    private static Reply list(Request request, Catalog catalog) {
        boolean withCode = false;
        GlobPattern pattern = null;
        int index = 2;
        while (index < request.size()) {
            if (!withCode && request.is(index, "WITHCODE")) {
                withCode = true;
            } else if (pattern != null || !request.is(index, "LIBRARYNAME")) {
                throw new CommandError("Unknown argument " + request.text(index, QUOTED_BYTES_MAX));
            } else if (++index < request.size()) {
                pattern = new GlobPattern(inLowerCase(Values.text(request.bytesAt(index))));
            } else {
                throw new CommandError("library name argument was not given");
            }
            index++;
        }
        MatchLimit limit = new MatchLimit();
        List<Reply> replies = new ArrayList<>();
        for (Library library : catalog.libraries()) {
            if (pattern == null || pattern.matches(inLowerCase(library.name()), limit)) {
                replies.add(describe(library, withCode));
            }
        }
        return new Reply.Array(replies);
    }

    private static byte[] inLowerCase(String text) {
        return Values.bytes(text.toLowerCase(Locale.ROOT));
    }

    private static Reply describe(Library library, boolean withCode) {
        List<Reply> fields = new ArrayList<>(List.of(
                Reply.bulk("library_name"),
                Reply.bulk(library.name()),
                Reply.bulk("engine"),
                ENGINE,
                Reply.bulk("functions"),
                new Reply.Array(library.functions().stream()
                        .map(CatalogQueries::describe)
                        .toList())));
        if (withCode) {
            fields.add(Reply.bulk("library_code"));
            fields.add(Reply.bulk(library.source().bytes()));
        }
        return new Reply.Map(fields);
    }

    private static Reply describe(Library.Function function) {
        Value description = function.description();
        return Reply.map(
                Reply.bulk("name"),
                Reply.bulk(function.name()),
                Reply.bulk("description"),
                description == null ? Replies.NULL : Reply.bulk(description.bytes()),
                Reply.bulk("flags"),
                new Reply.Set(
                        function.flags().stream().<Reply>map(Reply.Simple::new).toList()));
    }

    private static Reply statistics(Catalog catalog) {
        Reply counts = Reply.map(
                Reply.bulk("libraries_count"),
                Reply.number(catalog.libraries().size()),
                Reply.bulk("functions_count"),
                Reply.number(catalog.functionCount()));
        return Reply.map(Reply.bulk("running_script"), Replies.NULL, Reply.bulk("engines"), Reply.map(ENGINE, counts));
    }
}
