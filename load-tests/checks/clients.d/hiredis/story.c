/* Tests hiredis for load-tests/run clients. Arguments: a key prefix, and the addresses of all nodes. */

#include <hiredis/hiredis.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define KEYS 300

static const struct timeval PATIENCE = {2, 0};

static char **addresses;
static int nodes;
static int node;
static redisContext *db;

static void passed(const char *step) { printf("passed %s\n", step); }

static void fail(const char *command, const char *expected, const char *was) {
  fprintf(stderr, "%s: expected %s but was %s\n", command, expected, was);
  exit(1);
}

/* Connects to this node, or to the next one that accepts the connection. */
static void connect_from(int first) {
  for (int tries = 0; tries < 20 * nodes; tries++) {
    char host[64];
    int port;
    node = (first + tries) % nodes;
    if (sscanf(addresses[node], "%63[^:]:%d", host, &port) != 2) {
      fail("connect", "HOST:PORT", addresses[node]);
    }
    if (db) {
      redisFree(db);
    }
    db = redisConnectWithTimeout(host, port, PATIENCE);
    if (db && !db->err) {
      redisSetTimeout(db, PATIENCE);
      return;
    }
  }
  fail("connect", "a node that answers", "none");
}

/* Formats a reply as text. Each element of an array is preceded by a space. */
static void show(const redisReply *reply, char *text, size_t size) {
  size_t used = strlen(text);
  if (reply->type == REDIS_REPLY_INTEGER) {
    snprintf(text + used, size - used, "%lld", reply->integer);
  } else if (reply->type == REDIS_REPLY_NIL) {
    snprintf(text + used, size - used, "nil");
  } else if (reply->type != REDIS_REPLY_ARRAY) {
    snprintf(text + used, size - used, "%s", reply->str);
  }
  for (size_t i = 0; reply->type == REDIS_REPLY_ARRAY && i < reply->elements; i++) {
    strncat(text, " ", size - strlen(text) - 1);
    show(reply->element[i], text, size);
  }
}

/* Sends a command, failing over to the next node if necessary. Exits unless the reply begins as expected. */
static void expect(const char *expected, const char *format, ...) {
  redisReply *reply = NULL;
  for (int tries = 0; !reply && tries < nodes; tries++) {
    va_list arguments;
    va_start(arguments, format);
    reply = redisvCommand(db, format, arguments);
    va_end(arguments);
    if (!reply) {
      connect_from(node + 1);
    }
  }
  char text[256] = "";
  if (reply) {
    show(reply, text, sizeof text);
    freeReplyObject(reply);
  }
  if (strncmp(text, expected, strlen(expected)) != 0) {
    fail(format, expected, text);
  }
}

static void tell_pipeline(const char *prefix) {
  for (int i = 0; i < KEYS; i++) {
    redisAppendCommand(db, "GET %skey:%d", prefix, i);
  }
  for (int i = 0; i < KEYS; i++) {
    redisReply *reply;
    if (redisGetReply(db, (void **)&reply) != REDIS_OK || atoi(reply->str) != i) {
      fail("pipeline", "the number of the key", db->errstr);
    }
    freeReplyObject(reply);
  }
  passed("pipeline");
}

/* Scans the keys that match a pattern on every node, and optionally deletes them. Returns their number. */
static size_t scan(const char *prefix, const char *pattern, int is_deleting) {
  size_t found = 0;
  for (int i = 0; i < nodes; i++) {
    char cursor[32] = "0";
    connect_from(i);
    do {
      redisReply *page = redisCommand(db, "SCAN %s MATCH %s%s COUNT 100", cursor, prefix, pattern);
      if (!page || page->type != REDIS_REPLY_ARRAY) {
        fail("SCAN", "a page", db->errstr);
      }
      found += page->element[1]->elements;
      for (size_t key = 0; is_deleting && key < page->element[1]->elements; key++) {
        expect("1", "DEL %s", page->element[1]->element[key]->str);
      }
      snprintf(cursor, sizeof cursor, "%s", page->element[0]->str);
      freeReplyObject(page);
    } while (strcmp(cursor, "0") != 0);
  }
  connect_from(0);
  return found;
}

static void expect_found(size_t expected, size_t was) {
  if (was != expected) {
    fail("SCAN", "every key once", "another number");
  }
}

static void tell_session(const char *prefix) {
  expect("1", "HSET %ssession user ada", prefix);
  expect("1", "EXPIRE %ssession 1800", prefix);
  expect("1", "HSET %ssession cart full", prefix);
  expect(" ada full", "HMGET %ssession user cart", prefix);
  expect("1", "DEL %ssession", prefix);
  passed("session");
}

static void tell_limiter(const char *prefix) {
  expect("1", "INCR %slimit", prefix);
  expect("1", "EXPIRE %slimit 60", prefix);
  expect("2", "INCR %slimit", prefix);
  expect("3", "INCR %slimit", prefix);
  passed("limiter");
}

static void tell_cache(const char *prefix) {
  for (int i = 0; i < 20; i++) {
    expect("OK", "SET %scache:%d v", prefix, i);
  }
  expect_found(20, scan(prefix, "cache:*", 1));
  expect_found(0, scan(prefix, "cache:*", 0));
  passed("cache");
}

int main(int count, char **arguments) {
  const char *prefix = arguments[1];
  addresses = arguments + 2;
  nodes = count - 2;
  setvbuf(stdout, NULL, _IOLBF, 0);
  printf("client hiredis %d.%d.%d\n", HIREDIS_MAJOR, HIREDIS_MINOR, HIREDIS_PATCH);
  connect_from(0);
  expect("0", "EXISTS %snosuch", prefix);
  passed("connect");

  for (int i = 0; i < KEYS; i++) {
    expect("OK", "SET %skey:%d %d", prefix, i, i);
  }
  expect("299", "GET %skey:299", prefix);
  passed("keys");
  tell_pipeline(prefix);

  expect("OK", "MSET %sa 1 %sb 2", prefix, prefix);
  expect(" 1 2 nil", "MGET %sa %sb %sc", prefix, prefix, prefix);
  expect("2", "DEL %sa %sb %sc", prefix, prefix, prefix);
  passed("several");

  expect("OK", "SET %sbrief v PX 1", prefix);
  expect("1", "EXPIRE %skey:0 100", prefix);
  expect("nil", "GET %sbrief", prefix);
  passed("expiry");

  expect("1", "INCR %sn", prefix);
  expect("11", "INCRBY %sn 10", prefix);
  expect("10", "DECR %sn", prefix);
  passed("counters");

  expect("2", "HSET %shash x 1 y 2", prefix);
  expect("1", "HGET %shash x", prefix);
  expect("2", "SADD %sset x y", prefix);
  expect("1", "SISMEMBER %sset y", prefix);
  expect("2", "ZADD %sscores 2 x 1.5 y", prefix);
  expect(" y x", "ZRANGE %sscores 0 -1", prefix);
  passed("collections");
  expect_found(KEYS, scan(prefix, "key:*", 0));
  passed("scan");

  expect("NOTSUPPORTED LSET needs keys of a namespace with protocol = raft", "LSET %slist 0 x", prefix);
  expect("1", "GET %skey:1", prefix);
  passed("refusal");
  tell_session(prefix);
  tell_limiter(prefix);
  tell_cache(prefix);

  /* A node is killed and restarted during this loop. */
  for (int turn = 0; turn < 1000000; turn++) {
    char value[16];
    snprintf(value, sizeof value, "%d", turn);
    expect("OK", "SET %skey:%d %s", prefix, turn % KEYS, value);
    expect(value, "GET %skey:%d", prefix, turn % KEYS);
    printf("turn\n");
    redisReply *end = redisCommand(db, "EXISTS %send", prefix);
    if (end && end->integer == 1) {
      passed("outage");
      return 0;
    }
  }
  return 1;
}
