import { TextWithCode } from '../../../ui/TextWithCode.js';
import { getNetworkCheckStatus, type NetworkCheckName, type NetworkCheckStatus } from '../verdict.js';
import './network-check.css';
import { language } from '../../../ui/text/language.js';
import type { PartialNetworkCheckResults } from '../findings.js';
import { networkCheckText } from './text.js';

const glyphs: { readonly [mark in NetworkCheckStatus]: string } = {
  ok: 'M3 8.5l3.5 3.5 6.5-8',
  failed: 'M4 4l8 8M12 4l-8 8',
  warning: 'M8 3v6M8 12.9v.1',
  none: 'M4.5 8h7',
  trying: 'M3 8h.1M8 8h.1M13 8h.1',
};

/** The icon for a check's outcome. It is decorative, because a text label accompanies it. */
export function StatusIcon({
  mark,
  isFault,
}: {
  readonly mark: NetworkCheckStatus;
  readonly isFault: boolean;
}) {
  return (
    <svg class={`check-glyph ${isFault ? 'fault' : mark}`} viewBox="0 0 16 16" aria-hidden="true">
      <path d={glyphs[mark]} />
    </svg>
  );
}

/** The headline of a network check result, followed by advice. */
export function CheckSummary(props: {
  readonly headline: string;
  readonly advice: string;
  readonly isBad: boolean;
}) {
  return (
    <div class={props.isBad ? 'check-answer bad' : 'check-answer'} role="status">
      <h1>{props.headline}</h1>
      <p>
        <TextWithCode text={props.advice} />
      </p>
    </div>
  );
}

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
