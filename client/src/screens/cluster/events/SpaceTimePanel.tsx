import { getOwn } from '@quorate/shared/core';
import { useMemo, useRef, useState } from 'preact/hooks';
import type { TrackedMessage } from '../../../model/view-state/state.js';
import type { ProtocolText } from '../../../protocols/protocol-text.js';
import { useStores } from '../../../stores/index.js';
import type { RenderFrame } from '../../../stores/view-store.js';
import { rootFontPx, smallFontPx } from '../../../ui/font.js';
import { useSize } from '../../../ui/hooks/useSize.js';
import { getCurrentPalette } from '../../../ui/theme.js';
import { Canvas } from '../../draw/Canvas.js';
import { computeMessageLineSampling, MessageLineCache } from '../../draw/lines.js';
import { computeVisibleWindowMs, paintSpaceTimeDiagram } from '../../draw/space-time-diagram.js';
import { formatSpeed } from '../../frame/SpeedSlider.js';
import { nodeStateText } from '../../lobby/text.js';
import { getRunProtocol, getRunProtocolText } from '../../run-protocol.js';
import { diagramText } from '../diagram/text.js';
import { panelsText } from '../panels/text.js';
import { JumpBanner } from './JumpBanner.js';
import { MissingEventsNote } from './MissingEventsNote.js';
import { spaceTimeText } from './text.js';
import '../../../ui/styles/diagram.css';
import './events.css';

/** The panel with the space-time diagram, which has one column per node and time running downwards. */
export function SpaceTimePanel() {
  const { cluster, viewStore, roster, timeline } = useStores();
  const text = spaceTimeText.value;
  const { ref, size } = useSize<HTMLDivElement>();
  const pointer = useRef<{ x: number; y: number } | null>(null);
  const completedLines = useMemo(() => new MessageLineCache(), []);
  const [lines, setLines] = useState(0);
  const { clock } = viewStore.panels.value;
  const nodes = roster.nodes.value;
  const { messageNames, legend } = getRunProtocolText(cluster);
  const { step } = computeMessageLineSampling(lines);
  const nameOf = (id: string): string => roster.nameOf(id);
  const paint = (context: CanvasRenderingContext2D, frame: RenderFrame): void => {
    const jump = timeline.jumpedTo.peek();
    const spanMs = computeVisibleWindowMs(frame.view.clock.speed, size.height / rootFontPx());
    // After a jump, centre the diagram on the event, so that its consequences appear below it.
    const clusterMs = jump === null ? frame.clusterMs : Math.min(frame.clusterMs, jump.atMs + spanMs / 2);
    const drawn = paintSpaceTimeDiagram(
      context,
      { ...frame, clusterMs },
      {
        ...size,
        nodes,
        completedLines,
        nameOf,
        colours: getCurrentPalette(),
        fontPx: rootFontPx(),
        labelFontPx: smallFontPx(),
        nowText: clusterMs < frame.clusterMs ? '' : text.now,
        mark: jump,
        pointer: pointer.current,
        describeMessage: (flight) => flightText(flight, nameOf, messageNames),
        crashText: nodeStateText.value.crashed,
        style: getRunProtocol(cluster).diagram,
        phaseText: (kind) => getOwn(legend, kind) ?? kind,
      },
    );
    if (Math.abs(drawn - lines) > lines * 0.2) setLines(drawn);
  };
  return (
    <section class="panel space-time" aria-label={text.label}>
      <header>
        <h2>{panelsText.value.names.messages}</h2>
        <p>
          {text.legend} · {text.clock(formatSpeed(clock.speed))}
          {step > 1 && ` · ${text.sampled(Math.round(lines / step), lines)}`}
        </p>
        <MissingEventsNote />
      </header>
      <JumpBanner />
      <div
        class="diagram"
        ref={ref}
        title={text.hint}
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
function flightText(
  flight: TrackedMessage,
  nameOf: (id: string) => string,
  kinds: ProtocolText['messageNames'],
): string {
  const { info } = flight;
  const fields = Object.entries(info.summary).map(([key, value]) => `${key} ${value}`);
  const answer = info.answer === undefined ? [] : [diagramText.peek().markers[info.answer]];
  const lost = flight.reason === null ? [] : [diagramText.peek().lost[flight.reason]];
  const route = `${nameOf(flight.from)} → ${nameOf(flight.to)}`;
  return [getOwn(kinds, info.kind) ?? info.kind, route, ...answer, ...fields.slice(0, 4), ...lost].join(
    ' · ',
  );
}
