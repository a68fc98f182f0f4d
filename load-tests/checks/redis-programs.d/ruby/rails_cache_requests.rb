# The store of Rails.cache, for the drill in leaderless namespaces.
require "active_support"
require "active_support/cache"
require "active_support/core_ext/numeric/time"
require "redis"
require_relative "evidence"

# By default the store treats errors as misses, and hides them. It also hides the exceptions of an error handler.
class StrictStore < ActiveSupport::Cache::RedisCacheStore
  private def failsafe(*, **) = yield
end

redis = Redis.new(url: URL, read_timeout: 6, reconnect_attempts: 0)
scratch, cache, counters = %w[calls cache counters].map { |name| StrictStore.new(redis: redis, namespace: "rails-#{name}") }
fill = ->(key) { %w[a/1 a/2 b/1].map { |name| "#{key}/#{name}" }.each { |each| scratch.write(each, "x") } }

calls = {
  write: lambda do |key|
    scratch.write(key, {name: "ann"})
    expect "read", [{name: "ann"}, true], [scratch.read(key), scratch.exist?(key)]
    scratch.write(key, "x", raw: true, expires_in: 0.2)
    await("the expiry") { scratch.read(key, raw: true).nil? }
  end,
  fetch: ->(key) { expect "fetch", %w[a a], %w[a b].map { |value| scratch.fetch(key, race_condition_ttl: 5, expires_in: 60) { value } } },
  unless_exist: lambda do |key|
    expect "unless_exist", [true, false, 1], [1, 2].map { |value| scratch.write(key, value, unless_exist: true) } << scratch.read(key)
  end,
  write_multi: lambda do |key|
    [nil, 60].each do |seconds|
      entries = {"#{key}/1" => "a#{seconds}", "#{key}/2" => "b" * 100_000}
      scratch.write_multi(entries, expires_in: seconds)
      expect "read_multi", entries, scratch.read_multi(*entries.keys, key)
    end
  end,
  fetch_multi: ->(key) { expect "fetch_multi", %w[x x x c], scratch.fetch_multi(*fill.(key), key) { "c" }.values },
  increment: ->(key) { expect "increment", [5, 10], Array.new(2) { scratch.increment(key, 5, expires_in: 60) } },
  decrement: ->(key) { expect "decrement", [-1, -2], Array.new(2) { scratch.decrement(key, 1, expires_in: 60) } },
  delete_multi: lambda do |key|
    keys = fill.(key)
    expect "delete_multi", [2, keys.last(1)], [scratch.delete_multi(keys.first(2)), scratch.read_multi(*keys).keys]
  end,
  delete_matched: lambda do |key|
    keys = fill.(key)
    scratch.delete_matched("#{key}/a/*")
    expect "what delete_matched leaves", keys.last(1), scratch.read_multi(*keys).keys
  end,
  clear: lambda do |key|
    keys = fill.(key)
    scratch.clear
    expect "what clear leaves", {}, scratch.read_multi(*keys)
  end
}

note "version Active Support", ActiveSupport::VERSION::STRING
serve "Rails.cache", calls, {
  cache: {
    create: ->(value, *keys) { keys.tap { cache.write_multi(keys.to_h { |key| [key, value] }) } },
    update: ->(value, key) { cache.write(key, value, expires_in: 1.hour) },
    read: ->(*keys) { cache.read_multi(*keys).values_at(*keys) },
    delete: ->(*keys) { keys.one? ? cache.delete(keys.first) : cache.delete_multi(keys) },
    clear: -> { [].tap { cache.delete_matched("*") } }
  },
  counters: {
    count: ->(key) { counters.increment(key, 1, expires_in: 1.hour) },
    total: ->(key) { counters.read(key, raw: true) }
  }
}
