package io.murmur.server.http;

import io.murmur.machine.Key;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.apache.pekko.http.javadsl.model.Query;

/// Parses the query parameters that name a key: `key=TEXT` in UTF-8 or `keyhex=BYTES` for a binary key, and
/// optionally `database=NUMBER`.
final class KeyQuery {

    private KeyQuery() {}

    /// Returns the key that the parameters name.
    ///
    /// @throws IllegalArgumentException if a parameter is missing or invalid; the message is meant for the user
    static Key parse(Query query) {
        String text = query.getOrElse("key", "");
        String hex = query.getOrElse("keyhex", "");
        // Exactly one of the two parameters must be given.
        if (text.isEmpty() == hex.isEmpty()) {
            throw new IllegalArgumentException("Give the key with the parameter key, or in hexadecimal with keyhex.");
        }
        if (!text.isEmpty()) {
            return Key.inDatabase(parseDatabase(query), text.getBytes(StandardCharsets.UTF_8));
        }
        int database = parseDatabase(query);
        try {
            return Key.inDatabase(database, HexFormat.of().parseHex(hex));
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(
                    "The parameter keyhex must be an even number of hexadecimal digits.", invalid);
        }
    }

    static int parseDatabase(Query query) {
        String text = query.getOrElse("database", "0");
        // Comparing texts also rejects forms such as "+1" and "01", which `parseInt` would accept.
        for (int database = 0; database < Key.DATABASES; database++) {
            if (text.equals(Integer.toString(database))) {
                return database;
            }
        }
        throw new IllegalArgumentException("The parameter database must be from 0 to " + (Key.DATABASES - 1) + ".");
    }
}
