apiVersion: v2
name: murmur
description: A replicated key-value store that speaks the Redis protocol and loses no acknowledged write
type: application
version: 0.8.0-SNAPSHOT
appVersion: 0.8.0-SNAPSHOT
kubeVersion: ">=1.27.0-0"
keywords: [redis, key-value, database, raft]
