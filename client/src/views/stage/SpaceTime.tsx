import { useMemo, useRef, useState } from 'preact/hooks';
import { type ProtocolWords, runStrings } from '../../strings/index.js';
import { LandedLines, thinningOf } from '../draw/lines.js';
import { paintTimeline, windowMs } from '../draw/timeline.js';
import type { Flight } from '../model/state.js';
import { Canvas } from '../parts/Canvas.js';
import { rootFontPx } from '../parts/font.js';
import { paceWords } from '../parts/PaceSlider.js';
import { wordsOf } from '../parts/protocol-words.js';
import { useSize } from '../parts/useSize.js';
import { useScreen } from '../screen.js';
import type { Frame } from '../store.js';
import { palette } from '../theme.js';
import { Jumped } from './Jumped.js';
import { NotShown } from './NotShown.js';

/** The panel with the space-time diagram, which has one column per node and time running downwards. */
export function SpaceTime() {
  const screen = useScreen();
  const text = runStrings.value;
  const { ref, size } = useSize<HTMLDivElement>();
  const pointer = useRef<{ x: number; y: number } | null>(null);
  const landed = useMemo(() => new LandedLines(), []);
  const [lines, setLines] = useState(0);
  const { clock } = screen.store.panels.value;
  const nodes = screen.nodes.value;
  const words = wordsOf(screen.profile);
  const { step } = thinningOf(lines);
  const nameOf = (id: string): string => screen.nameOf(id);
  const paint = (context: CanvasRenderingContext2D, frame: Frame): void => {
    const jump = screen.jumpedTo.peek();
    const spanMs = windowMs(frame.view.clock.pace, size.height / rootFontPx());
    // After a jump, centre the diagram on the event, so that its consequences appear below it.
    const labMs = jump === null ? frame.labMs : Math.min(frame.labMs, jump.atMs + spanMs / 2);
    const drawn = paintTimeline(
      context,
      { ...frame, labMs },
      {
        ...size,
        nodes,
        landed,
        nameOf,
        colours: palette(),
        fontPx: rootFontPx(),
        nowText: labMs < frame.labMs ? '' : text.time.now,
        mark: jump,
        pointer: pointer.current,
        said: (flight) => flightText(flight, nameOf, words.kinds),
        crashText: text.look.crashed,
        profile: screen.profile,
        phaseText: (kind) => words.legend[kind] ?? kind,
      },
    );
    if (Math.abs(drawn - lines) > lines * 0.2) setLines(drawn);
  };
  return (
    <section class="panel timeline" aria-label={text.time.label}>
      <header>
        <h2>{text.panels.messages}</h2>
        <p>
          {text.time.legend} · {text.time.clock(paceWords(clock.pace))}
          {step > 1 && ` · ${text.time.sampled(Math.round(lines / step), lines)}`}
        </p>
        <NotShown />
      </header>
      <Jumped />
      <div
        class="arena"
        ref={ref}
        title={text.time.hint}
        onPointerMove={(event) => {
          pointer.current = { x: event.offsetX, y: event.offsetY };
        }}
        onPointerLeave={() => {
          pointer.current = null;
        }}
      >
        <Canvas class="over" size={size} paint={paint} />
      </div>
    </section>
  );
}

/** Describes a message in one line: its kind, sender, receiver and fields. */
function flightText(flight: Flight, nameOf: (id: string) => string, kinds: ProtocolWords['kinds']): string {
  const { info } = flight;
  const text = runStrings.peek();
  const fields = Object.entries(info.summary).map(([key, value]) => `${key} ${value}`);
  const answer = info.answer === undefined ? [] : [text.cluster.legend[info.answer]];
  const lost = flight.reason === null ? [] : [text.cluster.lost[flight.reason]];
  const way = `${nameOf(flight.from)} → ${nameOf(flight.to)}`;
  return [kinds?.[info.kind] ?? info.kind, way, ...answer, ...fields.slice(0, 4), ...lost].join(' · ');
}
