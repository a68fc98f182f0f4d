package io.murmur.access;

import io.murmur.bytes.MalformedBytes;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Creates and checks salted password hashes, in the text form `pbkdf2:rounds:salt:hash`. The input of PBKDF2 is the
/// SHA-256 that Redis stores, so that a `#hash` from Redis can be imported. Thread-safe.
///
/// A check takes milliseconds. After a successful check, the password's HMAC under a random key of this process is
/// cached. The same password is then recognized in microseconds, so that all clients can reconnect at once.
final class Passwords {

    private static final Pattern SALTED = Pattern.compile("pbkdf2:[1-9][0-9]{0,5}:[0-9a-f]{32}:[0-9a-f]{64}");
    private static final Pattern SHA_256 = Pattern.compile("[0-9a-f]{64}");
    private static final String ROUNDS = "20000";
    private static final int SALT_BYTES = 16;
    private static final int HASH_BITS = 256;
    private static final String HMAC = "HmacSHA256";

    private final SecureRandom random = new SecureRandom();
    private final SecretKeySpec processKey = new SecretKeySpec(randomBytes(32), HMAC);
    /// The salt that is used for users that do not exist, so that rejecting them takes as long as a real check.
    private final String dummyPrefix = newPrefix();
    /// The cache: for each salted hash, the HMAC of the password that has matched it.
    private final Map<String, byte[]> verifiedPasswords = new ConcurrentHashMap<>();

    private byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    private String newPrefix() {
        return "pbkdf2:" + ROUNDS + ":" + HexFormat.of().formatHex(randomBytes(SALT_BYTES)) + ":";
    }

    /// Returns whether `text` is a password hash in the format of Redis or Murmur.
    static boolean isHash(String text) {
        return SHA_256.matcher(text).matches() || SALTED.matcher(text).matches();
    }

    /// @throws MalformedBytes if `hash` is not a password hash in the format of Redis or Murmur
    static void check(String hash) {
        if (!isHash(hash)) {
            throw new MalformedBytes("Error in ACL SETUSER modifier '#...': a password hash is what ACL LIST"
                    + " shows, or exactly 64 lowercase hexadecimal characters");
        }
    }

    /// Rewrites a rule of `ACL SETUSER` so that it has a salted hash in place of a password. Returns other rules
    /// unchanged.
    ///
    /// @param existing the salted hashes that the user already has
    String replacePasswordWithHash(String rule, List<String> existing) {
        String argument = rule.isEmpty() ? "" : rule.substring(1);
        // `>` adds and `<` removes a password. `#` adds and `!` removes a hash.
        return switch (rule.isEmpty() ? ' ' : rule.charAt(0)) {
            case '>' -> "#" + salted(sha256(argument.getBytes(StandardCharsets.UTF_8)), existing);
            case '<' -> "!" + requireExisting(sha256(argument.getBytes(StandardCharsets.UTF_8)), existing);
            case '#' -> {
                check(argument);
                yield SHA_256.matcher(argument).matches() ? "#" + salted(argument, existing) : rule;
            }
            case '!' -> SHA_256.matcher(argument).matches() ? "!" + requireExisting(argument, existing) : rule;
            default -> rule;
        };
    }

    private String requireExisting(String sha256, List<String> existing) {
        String match = findMatch(existing, sha256);
        if (match == null) {
            throw new MalformedBytes("The password you are trying to remove from the user does not exist");
        }
        return match;
    }

    /// Returns the SHA-256 of a password in hexadecimal, as Redis prints it.
    static String sha256(byte[] password) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(password);
            return HexFormat.of().formatHex(hash);
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java has no SHA-256", missing);
        }
    }

    /// Returns the salted hash for a SHA-256. Reuses the salt of the user's other passwords, so that one
    /// computation checks a password against all of them.
    private String salted(String sha256, List<String> others) {
        return hash(sha256, others.isEmpty() ? newPrefix() : prefixOf(others.getFirst()));
    }

    private static String prefixOf(String salted) {
        return salted.substring(0, salted.lastIndexOf(':') + 1);
    }

    private static String hash(String sha256, String prefix) {
        String[] parts = prefix.split(":", -1);
        PBEKeySpec spec = new PBEKeySpec(
                sha256.toCharArray(), HexFormat.of().parseHex(parts[2]), Integer.parseInt(parts[1]), HASH_BITS);
        try {
            byte[] hash = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(spec)
                    .getEncoded();
            return prefix + HexFormat.of().formatHex(hash);
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java has no PBKDF2", missing);
        }
    }

    /// Returns the hash in `salted` that matches the password with this SHA-256, or null. Takes milliseconds, even
    /// if `salted` is empty.
    @Nullable
    String findMatch(List<String> salted, String sha256) {
        String computed = hash(sha256, salted.isEmpty() ? dummyPrefix : prefixOf(salted.getFirst()));
        String match = null;
        for (String candidate : salted) {
            String prefix = prefixOf(candidate);
            // Hash again only if the salt or the rounds differ. The loop never ends early, so its time does not
            // reveal which hash matched.
            computed = computed.startsWith(prefix) ? computed : hash(sha256, prefix);
            if (MessageDigest.isEqual(
                    computed.getBytes(StandardCharsets.US_ASCII), candidate.getBytes(StandardCharsets.US_ASCII))) {
                match = candidate;
            }
        }
        if (match != null) {
            verifiedPasswords.put(match, hmac(sha256));
        }
        return match;
    }

    /// Returns whether the cache shows that the password with this SHA-256 matches one of these hashes.
    boolean isCachedMatch(List<String> salted, String sha256) {
        byte[] hmac = hmac(sha256);
        boolean matches = false;
        for (String candidate : salted) {
            byte[] cachedHmac = verifiedPasswords.get(candidate);
            matches |= cachedHmac != null && MessageDigest.isEqual(cachedHmac, hmac);
        }
        return matches;
    }

    private byte[] hmac(String sha256) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(processKey);
            return mac.doFinal(sha256.getBytes(StandardCharsets.US_ASCII));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java has no " + HMAC, missing);
        }
    }

    /// Removes the cached passwords of all hashes that are not in `salted`.
    void retainCached(Collection<String> salted) {
        verifiedPasswords.keySet().retainAll(salted);
    }
}
