apiVersion: v2
name: murmur
description: A replicated key-value store that speaks the Redis protocol and loses no acknowledged write
type: application
version: 0.7.0
appVersion: 0.7.0
kubeVersion: ">=1.27.0-0"
keywords: [redis, key-value, database, raft]
