import { language } from '../../../ui/text/language.js';
import type { PartialNetworkCheckResults } from '../findings.js';
import { getNetworkCheckStatus, type NetworkCheckName } from '../verdict.js';
import { networkCheckText } from './text.js';

const units = [
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
] as const;

/**
 * Formats a duration in its largest unit, such as `7 min`. A value within 5% of the next unit rounds up to
 * it, so 58 seconds becomes `1 min`.
 */
function formatDuration(ms: number): string {
  const [unit, unitMs] = units.find(([, each]) => ms >= 0.95 * each) ?? ['second', 1_000];
  return new Intl.NumberFormat(language.value, { style: 'unit', unit }).format(Math.round(ms / unitMs));
}

/** Returns the outcome of one check as a short label and a full sentence. */
export function describeOutcome(
  check: NetworkCheckName,
  found: PartialNetworkCheckResults,
): readonly [label: string, line: string] {
  const text = networkCheckText.value;
  const { outcomes } = text;
  const mark = getNetworkCheckStatus(check, found);
  const trying = [text.trying, text.trying] as const;
  if (mark === 'trying') return trying;
  switch (check) {
    case 'page':
      return text.loaded;
    case 'clock': {
      const aheadMs = found.clockAheadMs ?? 0;
      return mark === 'ok' ? text.clockRight : text.clockOff(formatDuration(Math.abs(aheadMs)), aheadMs > 0);
    }
    case 'direct':
      if (found.neighbour !== 'untried') return outcomes.direct[mark === 'ok' ? 'all' : 'host-only'];
      return found.direct ? outcomes.direct[found.direct] : trying;
    default: {
      const texts: Readonly<Record<string, readonly [string, string]>> = outcomes[check];
      return texts[found[check] ?? ''] ?? trying;
    }
  }
}

/** Formats a URL for typing by hand. It omits `http://`, the only scheme that browsers add automatically. */
export function formatAddress({ href }: URL): string {
  return href.replace(/^http:\/\//, '').replace(/\/$/, '');
}
