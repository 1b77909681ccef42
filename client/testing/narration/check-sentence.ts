import { stripMarkup } from '../../src/ui/text/sentence.js';
import { broadcastClaims } from './check-broadcast-sentence.js';
import { omitPath, type RealCluster, type RealEntry, type RealNode } from './real-cluster.js';

/** The parts of a sentence that vary. `a` and `b` are the first two nodes, and `n` and `m` the first two numbers. */
type Parts = {
  readonly real: RealCluster;
  readonly sentence: string;
  readonly nodes: readonly RealNode[];
  readonly a: RealNode;
  readonly b: RealNode;
  readonly values: readonly string[];
  readonly value: string;
  readonly n: number;
  readonly m: number;
};

/** Maps a pattern to the condition under which a sentence is true. `@` is one or more nodes, `V` a value and `#` a number. */
type Claims = Record<string, (parts: Parts) => boolean>;

const faultClaims: Claims = {
  '@ ha(s|ve) crashed': (parts) => areAll(parts, ({ isUp }) => !isUp),
  'The (leader|primary), @, has crashed': ({ a }) => !a.isUp && a.leader === a.id,
  '@ (has )?restarted': ({ real, a }) => a.isUp && real.listEvents('started', a.id).length > 1,
  'Network partition: @ is isolated': ({ real, a }) => real.isIsolated(a.id),
  'The network has healed': ({ real }) => !real.nodes.some(({ id }) => real.isIsolated(id)),
  'All nodes are down': ({ real }) => real.running.length === 0,
  'No quorum: # of # nodes (is|are) up, and # are needed': ({ real, sentence, n, m }) =>
    n === real.running.length &&
    n < real.quorum &&
    m === real.voters.length &&
    sentence.includes(`${real.quorum} are`),
  'No quorum: no side of the partition has # running nodes': ({ real, n }) =>
    n === real.quorum && real.running.every(({ id }) => real.countReachable(id) < n),
  'No quorum: nothing can be chosen|@ V is waiting, because too few nodes are up for a quorum': ({ real }) =>
    real.running.length < real.quorum,
  '# of # nodes are running': ({ real, n, m }) => n === real.running.length && m === real.nodes.length,
};

const leaderClaims: Claims = {
  '@ (is|are) the (leader|primary)': ({ real, a }) => a.isLeader && !real.isStale(a),
  '@ is the (leader|primary). @ is a stale (leader|primary)': ({ real, a, b }) =>
    a.isLeader && !real.isStale(a) && real.isStale(b),
  'There is no (leader|primary)': ({ real }) =>
    real.nodes.every((node) => !node.isLeader || real.isStale(node)),
  'The (leader|primary), @, can’t reach any (other node|backup)': ({ real, a }) =>
    a.isLeader && real.countReachable(a.id) === 1,
  '@ timed out and became (a candidate|candidates)': (parts) => haveRole(parts, 'candidate'),
  'Split vote: @ divided the votes': (parts) =>
    haveRole(parts, 'candidate') &&
    areAll(
      parts,
      ({ id, epoch }) =>
        parts.real.nodes.filter((each) => each.epoch === epoch && each.detail['votedFor'] === id).length <
        parts.real.quorum,
    ),
  'Behind the partition, @ keeps timing out and is now in term #': ({ real, a, n }) =>
    real.isIsolated(a.id) && a.role === 'candidate' && a.epoch === n,
  'Discovery: @ is the prospective leader': (parts) =>
    haveRole(parts, 'prospective-leader') && parts.a.detail['phase'] === 'discovery',
  'Synchronization: @ sends its history': (parts) =>
    haveRole(parts, 'prospective-leader') && parts.a.detail['phase'] === 'synchronization',
  'Phase #: @ sends Prepare': (parts) => haveRole(parts, 'preparing'),
  'Phase #: @ prepares a higher ballot than @': ({ a, b }) => a.role === 'preparing' && a.epoch > b.epoch,
  'View change: # replicas? wants? a new primary': ({ real, n }) =>
    n === real.running.filter(({ role }) => role === 'view-change').length,
  '@ started a view change alone, and can’t vote until the primary changes': (parts) =>
    haveRole(parts, 'view-change') &&
    parts.real.running.filter(({ leader }) => leader !== null).length >= parts.real.quorum,
};

const commandClaims: Claims = {
  '@ submitted V': wasSubmitted,
  '@ V got no result. .*': wasSubmitted,
  '@ V is waiting, because the cluster is paused': (parts) =>
    wasSubmitted(parts) && parts.real.cluster.readStatus().paused,
  '@ V is waiting, because @ can’t reach a quorum': ({ real, a }) => real.countReachable(a.id) < real.quorum,
  '@ V is waiting for a new (leader|primary)': ({ real, a }) =>
    !real.running.some(({ id, isLeader }) => isLeader && a.leader === id),
  '@ submitted V. @ needs # more (cop(y|ies) to commit|acceptors? to accept) it': (parts) =>
    countCopies(parts).includes(parts.real.quorum - parts.n),
  '@ submitted V. A quorum has it, and @ awaits the replies': (parts) =>
    countCopies(parts).some((count) => count >= parts.real.quorum),
  '@ submitted V. It is stuck at @, a stale leader': (parts) =>
    parts.real.isStale(parts.b) && countCopies(parts).length > 0,
  '@ submitted V. It needs # more PREPAREs?': (parts) =>
    countPrepares(parts).includes(parts.real.quorum - parts.n),
  '@ submitted V. It is prepared, and replicas exchange COMMITs': (parts) =>
    countPrepares(parts).some((count) => count >= parts.real.quorum),
  '@ V is not known to be committed|Phase #: @ V is proposed': (parts) =>
    listEntries(parts).some(({ isCommitted }) => !isCommitted),
  '@ V is (committed|chosen)(, not @ V)?': (parts) =>
    listEntries(parts).some(({ isCommitted }) => isCommitted),
  '@ client retried V': wasSubmitted,
  '@ retry of V is deduplicated': (parts) =>
    parts.real.nodes.some(({ log }) => log.filter((entry) => isNamed(parts, entry)).length > 1),
  'V is (overwritten in @ log|truncated from @ history)': ({ real, a, value }) =>
    real
      .listEvents('entryText', a.id)
      .flatMap(({ entries }) => entries)
      .some(
        ([index, epoch, , text]) =>
          omitPath(text) === value && Number(a.log[index - 1]?.prefix?.match(/\d+/)) !== epoch,
      ),
  'No value is chosen yet': ({ real }) => real.nodes.every(({ commitIndex }) => commitIndex === 0),
  'Phase #: @ (proposes|must propose) V': ({ real, a, value }) =>
    a.role === 'proposing' &&
    real.listEvents('note', a.id).findLast(({ code }) => code.startsWith('value-'))?.data['value'] === value,
  'V has been accepted': ({ real, value }) => real.nodes.some(({ log }) => log[1]?.value === value),
  'V is chosen': ({ real, value }) => real.nodes.some(({ log }) => log[2]?.value === value),
};

const byzantineClaims: Claims = {
  '@ (is|are) Byzantine .Equivocate.. Submit .*|@ is sending conflicting proposals as number #': (parts) =>
    uses(parts, 'equivocating'),
  '@ (is|are) Byzantine .Stay silent.. Submit .*|@ sent nothing about (V|a null request)': (parts) =>
    uses(parts, 'silent'),
  '@ sent nothing about V, but the others committed it': (parts) =>
    uses(parts, 'silent') &&
    parts.real.nodes.some(
      ({ id, log }) =>
        id !== parts.a.id && log.some((entry) => entry?.value === parts.value && entry.isCommitted),
    ),
  '@ can send conflicting entries only as the leader. Crash @ to start an election': (parts) =>
    uses(parts, 'equivocating') && !parts.a.isLeader && parts.b.isLeader,
  '@ sent nothing about (V|a null request). The backups will time out and change the view': (parts) =>
    uses(parts, 'silent') &&
    parts.real.running.filter(({ leader }) => leader === parts.a.id).length >= parts.real.quorum,
  '@ equivocated, but only V got # matching votes and is committed': (parts) =>
    uses(parts, 'equivocating') &&
    !hasDiverged(parts) &&
    parts.real.nodes.some(({ log }) =>
      log.some((entry) => entry?.value === parts.value && entry.isCommitted),
    ),
  '@ follows the protocol again': ({ real, a }) => real.listStrategies(a.id).length === 0,
  '@ sent ((a vote |, and )?(for )?(V|a \\S+ (entry|request)) to @)+(, (both )?as number #)?': hasSent,
  'Safety violated. @ sent .*': (parts) => hasDiverged(parts) && hasSent(parts),
  '@ sent @ V first, but @ V first': ({ real, nodes, values }) =>
    values.every((value, i) =>
      real
        .listEvents('proposed', nodes[i + 1]?.id)
        .some(({ entries }) => omitPath(entries[0]?.[1] ?? '') === value),
    ),
  'Signatures prove that @ (is|are) Byzantine|@ reportedly sent conflicting messages': (parts) =>
    areAll(parts, ({ id }) => parts.real.cluster.byzantineNodes.value.some(({ node }) => node === id)),
  'Agreement violated. .*|Two logs match in .*|A forged or altered message was delivered|One ballot has two values':
    hasDiverged,
};

const claims = Object.entries({
  ...faultClaims,
  ...leaderClaims,
  ...commandClaims,
  ...broadcastClaims,
  ...byzantineClaims,
});

/** Returns why an English headline is false, or nothing if it is true. A sentence that matches no pattern fails. */
export function findFalseSentence(markedUp: string, real: RealCluster): readonly string[] {
  const { shape, parts } = parse(stripMarkup(markedUp), real);
  const [, isTrue] = claims.find(([pattern]) => new RegExp(`^(${pattern})\\.$`).test(shape)) ?? [];
  if (isTrue === undefined) return [`unknown sentence: ${shape}`];
  return isTrue(parts) ? [] : [`false sentence: ${parts.sentence}`];
}

function parse(sentence: string, real: RealCluster): { shape: string; parts: Parts } {
  const self = real.node(real.cluster.ownNode);
  const [quote, number] = [/“(.*?)”/gs, /\d+/g];
  const name = new RegExp(
    `(${real.nodes.map((node) => node.name).join('|')}|\\b[Yy]ou(?:r node|r)?\\b)(?:’s)?`,
    'g',
  );
  const values = [...sentence.matchAll(quote)].map(([, value = '']) => value);
  const unquoted = sentence.replace(quote, 'V');
  const nodes = [...unquoted.matchAll(name)].map(
    ([, found]) => real.nodes.find((node) => node.name === found) ?? self,
  );
  const unnamed = unquoted.replace(name, '@');
  const [n = 0, m = 0] = (unnamed.match(number) ?? []).map(Number);
  const [a = self, b = self] = nodes;
  const shape = unnamed.replace(number, '#').replace(/@((, | and )@)+|(?<!of )# nodes/g, '@');
  return { shape, parts: { real, sentence, nodes, a, b, values, value: values[0] ?? '', n, m } };
}

/** A sentence about many nodes gives only their number. */
function areAll({ real, nodes, n }: Parts, matches: (node: RealNode) => boolean): boolean {
  return nodes.length > 0 ? nodes.every(matches) : real.nodes.filter(matches).length >= n;
}

function haveRole(parts: Parts, role: string): boolean {
  return areAll(parts, (node) => node.isUp && node.role === role);
}

function uses({ real, a }: Parts, strategy: string): boolean {
  return real.listStrategies(a.id).includes(strategy);
}

function wasSubmitted(parts: Parts): boolean {
  return parts.real.submitted.some((command) => isNamed(parts, command));
}

function isNamed({ a, value }: Parts, entry: Pick<RealEntry, 'author' | 'value'> | undefined): boolean {
  return (
    entry?.author === a.id &&
    (entry.value === value || abbreviates(value, entry.value) || abbreviates(entry.value, value))
  );
}

function listEntries(parts: Parts): readonly RealEntry[] {
  const { nodes, committed } = parts.real;
  return [...committed, ...nodes.flatMap(({ log }) => log)].flatMap((entry) =>
    entry && isNamed(parts, entry) ? entry : [],
  );
}

/** Counts the copies of each of the leader's uncommitted entries with the named command. */
function countCopies(parts: Parts): readonly number[] {
  const { real, b: leader } = parts;
  return leader.log.flatMap((entry, i) =>
    leader.isLeader && isNamed(parts, entry) && !entry?.isCommitted
      ? real.nodes.filter(({ log }) => log[i]?.prefix === entry?.prefix).length
      : [],
  );
}

function countPrepares(parts: Parts): readonly number[] {
  return parts.real.running.flatMap(({ slots, log }) =>
    (slots?.shown ?? []).flatMap(({ sequence, phase, prepares }) =>
      phase !== 'executed' && isNamed(parts, log[sequence - 1]) ? prepares : [],
    ),
  );
}

/** Checks each "value to recipients" of a sentence against the messages that have left its first node. */
function hasSent({ real, a, sentence }: Parts): boolean {
  const proposals = real.listEvents('proposed');
  const sent = real.listEvents('sent', a.id).map(
    ({
      to,
      info: {
        summary: { value, entry, digest, isNull },
      },
    }) => {
      if (digest === undefined) return { to, content: omitPath(String(value ?? entry)) };
      const proposal = proposals.find((each) => each.digest === digest);
      return {
        to,
        content: proposal ? omitPath(proposal.entries[0]?.[1] ?? 'null') : isNull ? 'null' : 'fake',
      };
    },
  );
  return sentence
    .replace(/^.*? sent /, '')
    .split(', and ')
    .every((clause) => {
      const { parts } = parse(clause, real);
      const content = parts.values[0] ?? /a (\S+) (entry|request)/.exec(clause)?.[1];
      return areAll(parts, ({ id }) => sent.some((each) => each.to === id && each.content === content));
    });
}

function hasDiverged({ real }: Parts): boolean {
  return real.hasDiverged;
}

function abbreviates(short: string, long: string): boolean {
  return short.endsWith('…') && long.startsWith(short.slice(0, -1));
}
