import { assert, hasChangedQuorum, judgeQuorums } from '@quorate/protocols/core';
import { findManifest, type ProtocolName } from '@quorate/protocols/manifest';
import { type Situation, situationLimits } from '../situation/index.js';
import { listNodes, readPartition } from './cluster.js';
import { collectProblem, refuse, type SituationProblem } from './problems.js';
import { chooseProtocol } from './protocol.js';
import { readDisabledRules, readQuorumSizes } from './rule-changes.js';
import type { StateReader } from './states/common.js';
import { paxosReader } from './states/paxos.js';
import { raftReader } from './states/raft.js';
import { zabReader } from './states/zab.js';
import type { Draft, NodeDraft } from './syntax/draft.js';
import { isNothing } from './syntax/keywords.js';
import { lineBreak, readDraft } from './syntax/lines.js';

/** `situation` is null exactly if there are problems. */
export type SituationReading = {
  readonly situation: Situation | null;
  readonly problems: readonly SituationProblem[];
};

const stateReaders: { readonly [Name in ProtocolName]?: StateReader } = {
  raft: raftReader,
  paxos: paxosReader,
  zab: zabReader,
};

/**
 * Reads a situation's text, whose format is described in `docs/reference/situations.md`. `defaultProtocol` applies if
 * the text neither names a protocol nor shows one by its state.
 */
export function readSituation(text: string, defaultProtocol = 'raft'): SituationReading {
  const limit = situationLimits.textLength;
  // macOS writes Korean syllables as separate letters, which must compare equal to composed ones.
  const composed = text.length > limit ? text : text.normalize();
  if (composed.length > limit) {
    const line = composed.slice(0, limit).split(lineBreak).length;
    return { situation: null, problems: [{ kind: 'textTooLong', line, limit }] };
  }
  const problems: SituationProblem[] = [];
  const draft = readDraft(composed, problems);
  const situation =
    problems.length > 0 ? null : collectProblem(problems, () => resolveDraft(draft, defaultProtocol));
  return { situation, problems };
}

function resolveDraft(draft: Draft, defaultProtocol: string): Situation {
  const protocol = chooseProtocol(draft, defaultProtocol);
  const manifest = findManifest(protocol);
  assert(manifest !== null, 'every protocol has a manifest');
  const nodes = listNodes(draft, manifest);
  for (const node of nodes) checkFields(node, protocol);
  const disabledRules = readDisabledRules(draft.settings.get('rules'), manifest);
  const quorumSizes = readQuorumSizes(draft.quorums, manifest, nodes.length);
  const quorums = judgeQuorums(manifest, nodes.length, quorumSizes);
  const partition = readPartition(draft.settings.get('partition'), nodes);
  const { states, values } = stateReaders[protocol]?.read(nodes, disabledRules, quorums) ?? {
    states: [],
    values: [],
  };
  return {
    protocol,
    question: draft.question,
    choices: draft.choices,
    nodes: nodes.map(({ name, isCrashed, byzantine }, i) => ({
      name,
      isCrashed,
      byzantine: byzantine?.strategy ?? null,
      state: states[i] ?? null,
    })),
    values,
    partition,
    disabledRules,
    ...(hasChangedQuorum(quorumSizes) && { quorumSizes }),
  };
}

/** Refuses state that the protocol does not have. */
function checkFields(node: NodeDraft, protocol: ProtocolName): void {
  const { fields, firstIndex } = node;
  if (firstIndex !== 1 && protocol !== 'raft') refuse(node.line, { kind: 'firstIndex', index: firstIndex });
  const reader = stateReaders[protocol];
  for (const [name, { line, keyword, tokens }] of fields) {
    if (reader?.fields.includes(name) || (name === 'log' && tokens.every(isNothing))) continue;
    if (reader !== undefined) refuse(line, { kind: 'foreignState', text: keyword, protocol });
    refuse(line, protocol === 'pbft' ? { kind: 'certificates' } : { kind: 'untypableState', protocol });
  }
}
