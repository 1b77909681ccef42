import type { NetworkCheckStatus } from '../verdict.js';
import './network-check.css';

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

/** Renders a text, formatting the parts between backticks as code. */
export function TextWithCode({ text }: { readonly text: string }) {
  return <>{text.split('`').map((part, at) => (at % 2 === 0 ? part : <code key={at}>{part}</code>))}</>;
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
