package io.murmur.shard.health;

import io.murmur.resp.Request;
import java.util.List;

/// The commands that free disk space. They are still executed when the disks have only their reserve left.
final class Removals {

    private static final List<String> NAMES = List.of("""
        DEL UNLINK GETDEL KV.DEL KV.FLUSH KV.FLUSHPAGE KV.FLUSHSTEP FLUSHALL FLUSHDB EXPIRE PEXPIRE EXPIREAT PEXPIREAT \
        HDEL SREM SPOP LPOP RPOP LMPOP BLPOP BRPOP BLMPOP LREM LTRIM XDEL XTRIM XACK \
        ZREM ZREMRANGEBYSCORE ZREMRANGEBYRANK ZREMRANGEBYLEX ZPOPMIN ZPOPMAX ZMPOP BZPOPMIN BZPOPMAX BZMPOP\
        """.split(" ", -1));

    private Removals() {}

    static boolean isRemoval(Request command) {
        return NAMES.stream().anyMatch(name -> command.is(0, name));
    }
}
