// Tests go-redis for load-tests/run clients. Arguments: a key prefix, and the addresses of nodes.
package main

import (
	"fmt"
	"os"
	"reflect"
	"sort"
	"strings"
	"time"

	"gopkg.in/redis.v5"
)

const keyCount = 300

var db *redis.ClusterClient

func passed(step string) { fmt.Println("passed", step) }

func expect(expected, was interface{}) {
	if !reflect.DeepEqual(expected, was) {
		panic(fmt.Sprintf("expected %#v but was %#v", expected, was))
	}
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

// found scans all keys that match a pattern, node by node and page by page. Version 5 cannot parse the command list of
// Redis 7, so it never learns the slot map and sends commands to any node. The nodes are therefore named explicitly.
func found(pattern string) []string {
	all := []string{}
	for _, address := range os.Args[2:] {
		node := redis.NewClient(&redis.Options{Addr: address})
		for cursor, isFirst := uint64(0), true; isFirst || cursor != 0; isFirst = false {
			page, next, err := node.Scan(cursor, pattern, 100).Result()
			must(err)
			all = append(all, page...)
			cursor = next
		}
		node.Close()
	}
	sort.Strings(all)
	return all
}

// patiently retries commands that failed with a lost connection. The library leaves that to the program.
func patiently(command func() error) {
	for err := command(); err != nil; err = command() {
		fmt.Fprintln(os.Stderr, err)
	}
}

func main() {
	prefix := os.Args[1]
	db = redis.NewClusterClient(&redis.ClusterOptions{
		Addrs: os.Args[2:], DialTimeout: time.Second, ReadTimeout: 2 * time.Second})
	fmt.Println("client go-redis 5")
	expect(false, db.Exists(prefix+"nosuch").Val())
	passed("connect")

	keys, values := []string{}, []string{}
	for i := 0; i < keyCount; i++ {
		keys = append(keys, fmt.Sprintf("%skey:%d", prefix, i))
		values = append(values, "value of "+keys[i])
		must(db.Set(keys[i], values[i], 0).Err())
	}
	for i, key := range keys {
		expect(values[i], db.Get(key).Val())
	}
	passed("keys")

	answers, err := db.Pipelined(func(pipeline *redis.Pipeline) error {
		for _, key := range keys {
			pipeline.Get(key)
		}
		return nil
	})
	must(err)
	for i, answer := range answers {
		expect(values[i], answer.(*redis.StringCmd).Val())
	}
	passed("pipeline")

	a, b, c := prefix+"a", prefix+"b", prefix+"c"
	must(db.MSet(a, "1", b, "2").Err())
	expect([]interface{}{"1", "2", nil}, db.MGet(a, b, c).Val())
	expect(int64(2), db.Del(a, b, c).Val())
	passed("several")

	must(db.Set(prefix+"brief", "v", 200*time.Millisecond).Err())
	expect(true, db.Expire(keys[0], 100*time.Second).Val())
	expect(true, db.TTL(keys[0]).Val() >= 98*time.Second)
	for db.Exists(prefix + "brief").Val() {
	}
	passed("expiry")

	n := prefix + "n"
	expect([]int64{1, 11, 10}, []int64{db.Incr(n).Val(), db.IncrBy(n, 10).Val(), db.Decr(n).Val()})
	passed("counters")

	must(db.HMSet(prefix+"hash", map[string]string{"x": "1", "y": "2"}).Err())
	expect(map[string]string{"x": "1", "y": "2"}, db.HGetAll(prefix+"hash").Val())
	expect(int64(2), db.SAdd(prefix+"set", "x", "y").Val())
	expect(true, db.SIsMember(prefix+"set", "y").Val())
	expect(int64(2), db.ZAdd(prefix+"scores", redis.Z{Score: 2, Member: "x"}, redis.Z{Score: 1.5, Member: "y"}).Val())
	expect([]string{"y", "x"}, db.ZRange(prefix+"scores", 0, -1).Val())
	passed("collections")

	listed := append([]string{}, keys...)
	sort.Strings(listed)
	expect(listed, found(prefix+"key:*"))
	passed("scan")

	refusal := db.LSet(prefix+"list", 0, "x").Err()
	expect(true, refusal != nil && strings.Contains(refusal.Error(), "protocol = raft"))
	expect(values[1], db.Get(keys[1]).Val())
	passed("refusal")

	session := prefix + "session:1"
	must(db.HSet(session, "user", "ada").Err())
	expect(true, db.Expire(session, 30*time.Minute).Val())
	must(db.HSet(session, "cart", "3 things").Err())
	expect(map[string]string{"user": "ada", "cart": "3 things"}, db.HGetAll(session).Val())
	expect(true, db.TTL(session).Val() > 28*time.Minute)
	expect(int64(1), db.Del(session).Val())
	passed("session")

	let := 0
	for i := 0; i < 5; i++ {
		call := db.Incr(prefix + "limit").Val()
		if call == 1 {
			db.Expire(prefix+"limit", time.Minute)
		}
		if call <= 3 {
			let++
		}
	}
	expect(3, let)
	passed("limiter")

	for i := 0; i < 20; i++ {
		must(db.Set(fmt.Sprintf("%scache:%d", prefix, i), "v", 0).Err())
	}
	expect(int64(20), db.Del(found(prefix+"cache:*")...).Val())
	expect([]string{}, found(prefix+"cache:*"))
	passed("cache")

	// A node is killed and restarted during this loop.
	for turn, ended := 0, false; !ended; turn++ {
		key, value := keys[turn%keyCount], fmt.Sprint(turn)
		patiently(func() error { return db.Set(key, value, 0).Err() })
		patiently(func() error {
			was, err := db.Get(key).Result()
			if err == nil {
				expect(value, was)
			}
			return err
		})
		fmt.Println("turn")
		patiently(func() (err error) {
			ended, err = db.Exists(prefix + "end").Result()
			return err
		})
	}
	passed("outage")
}
