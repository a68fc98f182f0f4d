// Shows each namespace with its protocol, its leaders, its size and the latency breakdown of its commands.

import { delayBar, PARTS, totalOf } from "./delay.js";
import { badge, card, empty, html, legend, muted, show, table } from "./dom.js";
import { duration, rate } from "./format.js";
import { hasPlannedStop } from "./node.js";
import { sizeCards } from "./sizes.js";

function rulesOf(namespace) {
  if (namespace.protocol === "raft") return namespace.commit ? `with ${namespace.commit} commit` : "";
  if (namespace.protocol === "paxos") return "";
  const conditions = namespace.conditions ? `, ${namespace.conditions} conditions` : "";
  return `W=${namespace.writeOwners} R=${namespace.readOwners}${namespace.sloppy ? ", sloppy" : ""}${conditions}`;
}

function leadersOf(namespace, status) {
  const { led, members } = status;
  if (namespace.protocol !== "raft") return muted("needs none");
  const leaders = Object.entries(led?.leaders?.[namespace.name] ?? {}).map(([id, groups]) => {
    const member = members.find((one) => one.id === id);
    const absence = hasPlannedStop(status, member?.name) ? ", stopped" : ", unreachable";
    return `${member?.name ?? id}${groups > 1 ? ` (${groups} groups)` : ""}${member?.reachable ? "" : absence}`;
  });
  return leaders.length > 0 ? leaders.sort().join("; ") : muted("none known; a command starts an election");
}

/** Returns the loads, and the nodes that they cover. A node of an older release knows only its own. */
const sampledOf = ({ cluster, loads, sampledSeconds, status }) =>
  cluster?.namespaces ?? { loads, nodes: sampledSeconds > 0 ? [status.node.name] : [] };

function coverageOf({ nodes }, members) {
  const missing = members.map((member) => member.name).filter((name) => !nodes.includes(name));
  return missing.length === 0 || nodes.length === 0
    ? "Commands of the clients of all nodes in the last seconds."
    : `Commands of the clients of ${nodes.join(", ")} in the last seconds. No figures from ${missing.join(", ")}.`;
}

function delays({ loads, nodes }) {
  if (nodes.length === 0) return empty("Measuring …");
  if (loads.length === 0) return empty("These clients have sent no commands in the last seconds.");
  const nameOf = (load) => load.namespace ?? "~";
  const sorted = loads.toSorted((a, b) => nameOf(a).localeCompare(nameOf(b)) || a.writes - b.writes);
  const longest = Math.max(...loads.map((load) => totalOf(load.mean)));
  const rows = sorted.map((load) => [
    load.namespace === undefined ? muted("EXEC and others without a key") : html("strong", {}, load.namespace),
    load.writes ? "writes" : "reads",
    rate(load.perSecond),
    load.errorsPerSecond > 0 ? badge("failing", rate(load.errorsPerSecond)) : muted("0"),
    duration(totalOf(load.mean)),
    duration(load.p99Seconds),
    delayBar(load.mean, longest),
  ]);
  return [
    table(["namespace", "kind", "per second#", "errors/s#", "mean#", "p99#", "parts of the mean"], rows),
    legend(PARTS),
  ];
}

export function namespacesView() {
  const element = html("div", { class: "stack" });
  return {
    element,
    query: () => "?namespaces=true",
    update(overview) {
      const { status } = overview;
      const sampled = sampledOf(overview);
      const rows = (status.cluster?.namespaces ?? []).map((namespace) => [
        html("strong", {}, namespace.name),
        [badge("plain", namespace.protocol), " ", muted(rulesOf(namespace))],
        leadersOf(namespace, status),
      ]);
      show(
        element,
        card(
          "Delay by namespace",
          `${coverageOf(sampled, status.members)} Blocking commands are left out.`,
          delays(sampled),
        ),
        sizeCards(status),
        card(
          "Protocols",
          `Leaders are those that the replicas on ${status.node.name} follow.`,
          table(["namespace", "protocol", "leader"], rows),
        ),
      );
    },
  };
}
