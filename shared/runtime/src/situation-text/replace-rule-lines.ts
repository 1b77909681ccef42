import type { Situation } from '../situation/index.js';
import { readSituation } from './read.js';
import { lineBreak, readDraft } from './syntax/lines.js';
import { writeRuleLines, writeSituation } from './write.js';

/**
 * Returns the text of `situation`, given a text that differs from it only in its changed rules. The other lines stay as
 * they were typed, unless their meaning would change.
 */
export function replaceRuleLines(text: string, situation: Situation): string {
  const { settings, quorums } = readDraft(text.normalize(), []);
  const replaced = [settings.get('rules'), ...quorums].map((setting) => setting?.line);
  const kept = text.split(lineBreak).filter((_, i) => !replaced.includes(i + 1));
  const [added, written] = [writeRuleLines(situation), writeSituation(situation)];
  const isFaithful = (candidate: string): boolean => {
    const read = readSituation(candidate, situation.protocol).situation;
    return read !== null && writeSituation(read) === written;
  };
  // A title must stay the first line.
  const candidates = [0, kept.length].map((at) => kept.toSpliced(at, 0, ...added).join('\n'));
  return candidates.find(isFaithful) ?? written;
}
