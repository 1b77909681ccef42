import { isProtocolName, listProtocolNames, type ProtocolName } from '@quorate/protocols/manifest';
import { refuse } from './problems.js';
import { looksLikeAcceptor } from './states/paxos-fields.js';
import { hasTimeline } from './states/paxos-timelines.js';
import { findTermInPairs } from './states/raft-logs.js';
import { looksLikeZxids } from './states/zab-histories.js';
import type { Draft, FieldName } from './syntax/draft.js';
import { readEntries } from './syntax/entries.js';
import { protocolNames } from './syntax/keywords.js';
import { joinTokens } from './syntax/tokens.js';

const protocolOfField: { readonly [Name in FieldName]: ProtocolName | null } = {
  term: 'raft',
  votedFor: 'raft',
  log: null,
  zxids: 'zab',
  lastZxid: 'zab',
  acceptedEpoch: 'zab',
  currentEpoch: 'zab',
  promised: 'paxos',
  accepted: 'paxos',
  value: 'paxos',
};

/** Returns the protocol that the text names, or else the one that its state shows, or else the default. */
export function chooseProtocol(
  { settings, nodes, sharedFields, quorums }: Draft,
  defaultProtocol: string,
): ProtocolName {
  const setting = settings.get('protocol');
  if (setting !== undefined) {
    const text = joinTokens(setting.tokens);
    return (
      protocolNames.find(text) ??
      refuse(setting.line, { kind: 'unknownProtocol', text, known: listProtocolNames() })
    );
  }
  const names = [...sharedFields.keys(), ...nodes.flatMap(({ fields }) => [...fields.keys()])];
  const [shown] = names.flatMap((name) => protocolOfField[name] ?? []);
  if (shown !== undefined) return shown;
  if (quorums.some(({ option }) => option !== 'quorumSize')) return 'paxos';
  if (nodes.some(hasTimeline) || (defaultProtocol === 'paxos' && nodes.some(looksLikeAcceptor)))
    return 'paxos';

  const logs = nodes.map(({ fields, firstIndex }) => readEntries(fields.get('log'), firstIndex));
  const entries = logs.flat();
  if (entries.length === 0) return isProtocolName(defaultProtocol) ? defaultProtocol : 'raft';
  if (entries.some(({ form }) => form === 'hex')) return 'zab';
  if (entries.some(({ form }) => form === 'single')) return 'raft';
  // Within the first epoch, a zxid is also a Raft entry's term and index. Nobody writes an index before a dot.
  const termPart = findTermInPairs(logs);
  const fitsRaft =
    termPart === 'first' || (termPart === 'second' && !entries.some(({ text }) => /^\d+\./.test(text)));
  return defaultProtocol === 'zab' || (!fitsRaft && logs.every(looksLikeZxids)) ? 'zab' : 'raft';
}
