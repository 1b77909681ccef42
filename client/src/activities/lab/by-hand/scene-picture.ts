import { isLeader, type NodeId, type Observation, serverInstanceName } from '@quorate/protocols/core';
import { getQuorumSize } from '../../../api/majorities.js';
import type { AcceptedProposal } from '../../../cluster/state/narration/proposals.js';
import { findEntryEpoch } from '../../../cluster/state/view-state/log-entries.js';
import { newNodeView } from '../../../cluster/state/view-state/reduce.js';
import { emptyViewState } from '../../../cluster/state/view-state/state.js';
import type { Arrow } from '../../../figure/parts/arrow.js';
import { listLastIndexes } from '../../../figure/parts/cluster-logs.js';
import { findValueTone } from '../../../figure/value-tone.js';
import type { DrawnRun } from '../../../protocols/protocol-figure.js';
import { getProtocolView } from '../../../protocols/registry.js';
import type { StillPicture } from '../../../workbench/picture/still-picture.js';
import { byHandText } from '../text.js';
import type { Scene } from './scene.js';
import type { NameOf, Script } from './script.js';
import { type Alias, getAlias, type Message, type Turn } from './scripted-run.js';

/** Draws a step of a round by hand with its protocol's own figure, so that it has the notation of every other round. */
export class ScenePicture<State> {
  readonly #script: Script<State>;
  readonly #ids: ReadonlyMap<Alias, NodeId>;
  readonly #run: DrawnRun;

  constructor(script: Script<State>, scene: Scene, nodes: readonly NodeId[], nameOf: NameOf) {
    this.#script = script;
    this.#ids = new Map(nodes.map((id, i) => [getAlias(i), id]));
    const empty = emptyViewState(null);
    const listStates = (node: Alias) =>
      scene.turns.flatMap((turn) => (turn.node === node ? [turn.before, turn.after] : []));
    const reports = scene.nodes.flatMap(({ after }, i) => {
      const node = getAlias(i);
      const entries = [...listStates(node), after ?? []].flat().flatMap((each) => this.#listEntries(each));
      return after ? { ...newNodeView(node, 1), observation: after, entries: new Map(entries) } : [];
    });
    const proposals = reports
      .flatMap(({ id, observation }) => [...listStates(id), observation])
      .flatMap((observation) => this.#listProposals(observation))
      .map((each) => [each.digest, each] as const);
    this.#run = {
      text: getProtocolView(script.protocol).text.value,
      state: {
        ...empty,
        nodes: new Map(reports.map((report) => [report.id, report])),
        narration: { ...empty.narration, proposals: new Map(proposals) },
      },
      clusterMs: 0,
      faults: [],
      quorum: { voters: [...this.#ids.keys()], needed: getQuorumSize(script.protocol, nodes.length) },
      nameOf,
    };
  }

  /** Draws the nodes that have yet to decide, with their inboxes. Their later states would give the answers away. */
  drawBefore(turns: readonly Turn[], self: Alias | undefined): StillPicture {
    const findState = (node: Alias) => turns.find((turn) => turn.node === node)?.before;
    return this.#draw(
      findState,
      turns.flatMap(({ received }) => this.#toArrows(received, 'delivered')),
      self,
      false,
    );
  }

  /** Draws nodes that have decided, with their answers or else their inboxes. */
  drawAfter(turns: readonly Turn[], self: Alias | undefined): StillPicture {
    const arrows = turns.flatMap(({ received, sent }) =>
      // Only the last message to each node is drawn, because a new PBFT primary sends four.
      sent.length > 0
        ? this.#toArrows([...new Map(sent.map((message) => [message.to, message])).values()], 'ready')
        : this.#toArrows(received, 'delivered'),
    );
    return this.#draw((node) => turns.find((turn) => turn.node === node)?.after, arrows, self, true);
  }

  /** Draws the states at the end of the step, by default those of all nodes. */
  drawEnd(self: Alias | undefined, only?: Alias): StillPicture {
    const findState = (node: Alias) =>
      node === (only ?? node) ? (this.#run.state.nodes.get(node)?.observation ?? undefined) : undefined;
    return this.#draw(findState, [], self, false);
  }

  /** A count such as "2 votes, needs 3" is the answer to many questions, so it is drawn only `withCounts`. */
  #draw(
    findState: (node: Alias) => Observation | undefined,
    arrows: readonly Arrow[],
    self: Alias | undefined,
    withCounts: boolean,
  ): StillPicture {
    const [script, run] = [this.#script, this.#run];
    const { figure } = getProtocolView(script.protocol);
    const nodes = [...this.#ids].map(([alias, id]) => {
      const actor = { id, name: run.nameOf(alias), isSelf: alias === self };
      const observation = findState(alias);
      if (observation === undefined) return { ...actor, role: { text: byHandText.value.unknownState } };
      const report = { ...newNodeView(alias, 1), observation };
      const { value, isTentative, role, epoch, status } = figure.describeNode(report, run);
      const remembered = script.describeStatus?.(script.readState(observation), alias, run.nameOf);
      return {
        ...{ ...actor, value, isTentative },
        tone: findValueTone(value),
        isLeader: isLeader(alias, observation) && !figure.isLeaderless,
        role: { text: [role, epoch].filter(Boolean).join(', ') },
        status: withCounts && status?.isBold ? status : { text: remembered ?? '' },
        log: figure.getLog(report, run),
      };
    });
    return { nodes, arrows, logs: { heading: figure.getLogHeading(), columns: figure.getLogColumns?.() } };
  }

  #toArrows(messages: readonly Message[], fate: Arrow['fate']): readonly Arrow[] {
    const { figure } = getProtocolView(this.#script.protocol);
    return messages.map((message, i) => {
      const id = `${message.from} ${message.to} ${i}`;
      const usual = figure.describeMessage(
        { ...message, ...untimed, id, instance: serverInstanceName },
        this.#run,
      );
      const {
        label = usual.label,
        value = usual.value,
        detail,
      } = this.#script.describeMessage(message) ?? {};
      return {
        ...{ id, fate },
        from: this.#ids.get(message.from) ?? '',
        to: this.#ids.get(message.to) ?? '',
        label: [[label, value].filter(Boolean).join(', '), detail].filter(Boolean).join('\n'),
        tone: findValueTone(value) ?? 'plain',
      };
    });
  }

  /** Returns the commands of a node's entries, which a figure otherwise takes from the trace. */
  #listEntries(observation: Observation) {
    return listLastIndexes(observation.lastIndex).map((index) => {
      const epoch = findEntryEpoch(observation, index) ?? 0;
      return [`${index}/${epoch}`, { text: this.#script.getCommand?.(index, epoch) }] as const;
    });
  }

  /** Does the same for a PBFT replica's sequence numbers. */
  #listProposals({ slots }: Observation): readonly AcceptedProposal[] {
    return (slots?.shown ?? []).map(({ sequence, epoch, digest }) => ({
      ...{ sequence, epoch, digest },
      commands: [{ author: '', request: '', text: this.#script.getCommand?.(sequence, epoch) ?? '' }],
      acceptedBy: new Set<NodeId>(),
      seenMs: 0,
    }));
  }
}

const untimed = {
  sentMs: 0,
  endMs: 0,
  seenMs: 0,
  end: 'delivered',
  reason: null,
  appliedFaults: [],
} as const;
