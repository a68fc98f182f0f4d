# Tests the store that Rails.cache uses with `config.cache_store = :redis_cache_store`.
require "active_support"
require "active_support/cache"
require "active_support/core_ext/numeric/time"
require_relative "evidence"

# By default the store treats errors as misses, and hides them.
def report(error)
  note "error", error.inspect
  throw :turn
end

CACHE = ActiveSupport::Cache.lookup_store(
  :redis_cache_store, url: URL, namespace: "rails", read_timeout: 6, error_handler: ->(exception:, **) { report(exception) }
)

def check(_round)
  CACHE.clear
  expect "a miss", {name: "ann"}, CACHE.fetch("user") { {name: "ann"} }
  expect "a hit", {name: "ann"}, CACHE.fetch("user") { raise "computed again" }
  expect "unless_exist", [true, false], [1, 2].map { |value| CACHE.write("first", value, unless_exist: true) }
  CACHE.write_multi({"page/1" => "a", "page/2" => "b" * 100_000})
  expect "fetch_multi", ["a", "b" * 100_000, "c"], CACHE.fetch_multi("page/1", "page/2", "page/3") { "c" }.values
  CACHE.delete_matched("page/*")
  expect "what delete_matched leaves", ["user"], CACHE.read_multi("page/1", "page/3", "user").keys
  expect "counting", [5, 4], [CACHE.increment("visits", 5, expires_in: 60), CACHE.decrement("visits")]
  CACHE.write("brief", "x", raw: true, expires_in: 1)
  await("the expiry") { CACHE.read("brief", raw: true).nil? }
  CACHE.clear
  expect "what clear leaves", false, CACHE.exist?("user")
end

note "version Active Support", ActiveSupport::VERSION::STRING
written = []
run(method(:check)) do |turn|
  catch(:turn) do
    CACHE.write("turn/#{turn}", turn, expires_in: 1.day)
    written = written.last(50) << turn
    expect "acknowledged entries", written, CACHE.read_multi(*written.map { |each| "turn/#{each}" }).values
    note "done", turn
  end
end
