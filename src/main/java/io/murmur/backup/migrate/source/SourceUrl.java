package io.murmur.backup.migrate.source;

import io.murmur.tool.Address;
import io.murmur.tool.CommandFailed;
import io.murmur.tool.ExitCode;
import io.murmur.transport.redis.RedisLogin;
import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.TlsFiles;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// The address and login of a Redis server, parsed from `redis://[[user]:password@]host[:port]`. The scheme
/// `rediss://` selects TLS.
public record SourceUrl(Address address, RedisLogin login) {

    /// The environment variable that can hold the password.
    public static final String PASSWORD_VARIABLE = "MURMUR_SOURCE_PASSWORD";

    private static final Pattern URL = Pattern.compile(
            "(?:redis|valkey)(?<tls>s)?://"
                + "(?:(?<user>[^:@]*)(?::(?<password>.*))?@)?(?<host>[\\w.-]+|\\[[0-9a-fA-F:.]+])(?::(?<port>\\d{1,5}))?(?:/0?)?");
    private static final int DEFAULT_PORT = 6379;
    private static final int PORT_MAX = 65_535;

    /// Returns whether the text looks like a URL rather than a file name.
    public static boolean isUrl(String text) {
        return text.matches("(?s)[a-zA-Z+-]+://.*");
    }

    /// Parses a URL. Error messages do not quote the URL, because it can contain a password.
    ///
    /// @param password the password to use if the URL has none
    /// @param caFile the CA certificates for the server; null for those that the JVM trusts
    public static SourceUrl parse(String text, @Nullable String password, @Nullable Path caFile) throws CommandFailed {
        Matcher url = URL.matcher(text);
        // A URL that does not match gets port 0, so that the check below rejects it too.
        int port = url.matches() ? (url.group("port") == null ? DEFAULT_PORT : Integer.parseInt(url.group("port"))) : 0;
        if (port < 1 || port > PORT_MAX) {
            throw invalidUrl(
                    "it must be redis://[[USER]:PASSWORD@]HOST[:PORT] or rediss://..., with no database but /0,"
                            + " because all databases are imported");
        }
        String user =
                url.group("user") == null || url.group("user").isEmpty() ? null : percentDecode(url.group("user"));
        String effectivePassword = url.group("password") == null ? password : percentDecode(url.group("password"));
        if (user != null && effectivePassword == null) {
            throw invalidUrl(
                    "it names a user but no password; write USER:PASSWORD@, :PASSWORD@, or set " + PASSWORD_VARIABLE);
        } else if (url.group("tls") == null && caFile != null) {
            throw invalidUrl("--source-authorities needs rediss://");
        }
        SSLContext tls = url.group("tls") == null ? null : tlsContextOf(caFile);
        return new SourceUrl(new Address(url.group("host"), port), new RedisLogin(tls, user, effectivePassword));
    }

    private static String percentDecode(String text) throws CommandFailed {
        try {
            // URLDecoder would turn `+` into a space, but in a password it stands for itself.
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            throw invalidUrl("write a % in the user or the password as %25");
        }
    }

    private static SSLContext tlsContextOf(@Nullable Path caFile) throws CommandFailed {
        try {
            return caFile == null
                    ? SSLContext.getDefault()
                    : Certificates.read(new TlsFiles(null, null, caFile)).context();
        } catch (IOException | NoSuchAlgorithmException failed) {
            throw invalidUrl(String.valueOf(failed.getMessage()));
        }
    }

    private static CommandFailed invalidUrl(String reason) {
        return new CommandFailed(ExitCode.USAGE, "the URL of Redis cannot be used: " + reason);
    }
}
