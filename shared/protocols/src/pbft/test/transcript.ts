import { formatEffects } from '../../../testing/index.js';
import type { Effect, NodeId } from '../../core/index.js';
import type { PbftMessage } from '../messages.js';
import type { PbftCluster } from './cluster.js';

/**
 * Matches a transcript line for a sent message. A message to several replicas is one line that starts with
 * all its receivers.
 */
const sendLinePattern = /^([\w ]+) <- (.*)$/;

/**
 * Starts recording a replica's steps. The returned array gains one line for each event and one for each
 * effect.
 */
export function recordTranscript(group: PbftCluster, watched: NodeId): readonly string[] {
  const digests = new Map<string, string>();
  const lines: string[] = [];
  group.onStep = (id, event, effects) => {
    if (id !== watched || effects.length === 0) return;
    if (event.type === 'deliver') lines.push(`- ${event.message.type} of ${event.from}`);
    else lines.push(event.type === 'timeout' ? `- timer ${event.timer}` : `- ${event.type}`);
    lines.push(...formatEffectsCompactly(effects, digests));
  };
  return lines;
}

/**
 * Formats each effect as one short line. Digests become letters in order of first appearance, and a statement
 * becomes its signer, type, view and sequence number, for example `r1 prepare 0/2 B`.
 */
export function formatEffectsCompactly(
  effects: readonly Effect<PbftMessage>[],
  digests: Map<string, string> = new Map(),
): readonly string[] {
  const letterOf = (digest: string): string => {
    const known = digests.get(digest) ?? String.fromCharCode(65 + digests.size);
    digests.set(digest, known);
    return known;
  };
  const lines: string[] = [];
  for (const line of formatEffects(effects)) {
    const short = shorten(line.replace(/\b[0-9a-f]{64}\b/g, letterOf));
    const [, to, message] = sendLinePattern.exec(short) ?? [];
    const [, before, same] = sendLinePattern.exec(lines.at(-1) ?? '') ?? [];
    if (message !== undefined && message === same) lines.splice(-1, 1, `${before} ${to} <- ${message}`);
    else lines.push(short);
  }
  return lines;
}

function shorten(line: string): string {
  return line
    .replace(
      /signer (\w+), instance client, statement request, body \{number (\d+), operations \[[^\]]*\]\}, signature null/g,
      '$1 $2',
    )
    .replace(
      /signer (\w+), instance server, statement ([\w-]+), body \{view (\d+), sequence (\d+), digest (\w+)\}, signature null/g,
      '$1 $2 $3/$4 $5',
    )
    .replace(
      /signer (\w+), instance server, statement checkpoint, body \{sequence (\d+), digest (\w+)\}, signature null/g,
      '$1 checkpoint $2 $3',
    )
    .replace(/signer (\w+), instance server, statement ([\w-]+), body (.*?), signature null/g, '$1 $2 $3');
}
