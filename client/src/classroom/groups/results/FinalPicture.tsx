import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { PanelView } from '../../../figure/FigureView.js';
import { Sentence } from '../../../ui/Sentence.js';
import { type Stores, useStores } from '../../../workbench/stores/index.js';
import { getAssignment, getCurrentGroup } from '../../../workbench/stores/room.js';
import { pictureText } from '../../../workbench/text.js';
import { findAssignedLab } from '../activity.js';
import { ClassPage } from '../ClassPage.js';
import { groupResultsText } from '../text.js';
import './group-results.css';
import * as v from 'valibot';
import { stripTerms } from '../../../activities/glossary/terms.js';
import type { Lab } from '../../../activities/lab/lab.js';
import { findOutcome, getRound } from '../../../activities/lab/progress.js';
import { markUpFacts } from '../../../activities/lesson/step-text.js';
import type { LabProgress } from '../../../api/labs.js';
import { maxPictureLength } from '../../../api/limits.js';
import { maxGroupMembers } from '../../../api/seating.js';
import { cluster } from '../../../figure/parts/cluster.js';
import { clusterLogs } from '../../../figure/parts/cluster-logs.js';
import { getPicture } from '../../../workbench/picture/use-picture.js';
import { getRunProtocol } from '../../../workbench/run-protocol.js';
import { recordText } from '../../record/text.js';

/** Time between two pictures, in real ms. At a result, it lets the last trace events reach this page. */
const intervalsMs = { play: 3_000, result: 1_000 };

/**
 * Provides the pictures for this tab's reports: the first one at a lab's result, and the latest one during play.
 * Renders nothing.
 */
export function PictureReporter({ phase }: { readonly phase: keyof typeof intervalsMs }) {
  const stores = useStores();
  useEffect(() => {
    const { room, viewStore } = stores;
    const timer = setInterval(() => {
      if (document.hidden || viewStore.past.shown.value !== null)
        return room?.setReportedPicture(phase, null);
      if (phase === 'result') clearInterval(timer);
      const [assignment, progress] = [getAssignment(room), getCurrentGroup(room)?.lab];
      const lab = assignment && findAssignedLab(assignment.activity);
      if (lab && progress) room?.setReportedPicture(phase, encodePicture(stores, lab, progress));
    }, intervalsMs[phase]);
    return () => {
      clearInterval(timer);
      room?.setReportedPicture(phase, null);
    };
  }, [stores, phase]);
  return null;
}

type Props = { readonly caption: string; readonly picture: string; readonly controls: ComponentChildren };

/** Shows how one run of a round ended, without naming the group. */
export function FinalPicturePage({ caption, picture, controls }: Props) {
  const panels = decodePicture(picture);
  return (
    <ClassPage
      caption={caption}
      title={panels?.summary ?? groupResultsText.value.malformedPicture}
      controls={controls}
    >
      {panels !== null && (
        <p>
          <Sentence text={panels.explanation} />
        </p>
      )}
      {panels !== null && (
        <div class="final-picture">
          <PanelView panel={panels.nodes} description={pictureText.value.nodes} />
          <PanelView panel={panels.logs} description={pictureText.value.logs} />
        </div>
      )}
    </ClassPage>
  );
}

/** Maximum number of each log's newest positions in a picture. */
const maxColumns = 6;
const maxArrows = 8;

const optionalText = v.optional(v.string());
const flag = v.optional(v.boolean(), false);
const tone = v.optional(
  v.union([v.pipe(v.number(), v.integer(), v.minValue(0)), v.picklist(['plain', 'muted', 'fault', 'good'])]),
);
const CellSchema = v.object({
  text: optionalText,
  value: optionalText,
  overwritten: optionalText,
  tone,
  isCommitted: flag,
});
const NodeSchema = v.object({
  ...{ isLeader: flag, isCrashed: flag, isSilent: flag, isByzantine: flag, isTentative: flag },
  value: optionalText,
  tone,
  role: v.optional(v.object({ text: v.string(), tone })),
  cells: v.array(CellSchema),
});

/** A message between two positions in `nodes`. */
const ArrowSchema = v.object({ from: v.string(), to: v.string(), label: optionalText, tone });
/** The verdict, nodes, messages and logs of a run. It has no names, because the class discusses only the run. */
const PictureSchema = v.object({
  /** A run that has no verdict, because it lacks a quorum, has neither text. */
  summary: optionalText,
  explanation: optionalText,
  heading: v.string(),
  columns: v.pipe(v.array(v.string()), v.maxLength(maxColumns)),
  nodes: v.pipe(v.array(NodeSchema), v.minLength(1), v.maxLength(maxGroupMembers)),
  arrows: v.optional(v.pipe(v.array(ArrowSchema), v.maxLength(maxArrows)), []),
});
const EncodedSchema = v.pipe(v.string(), v.parseJson(), PictureSchema);

/** Encodes the displayed nodes and logs for a group's report. Returns null if there are none or they do not fit. */
function encodePicture(stores: Stores, lab: Lab, progress: LabProgress): string | null {
  const { actors, rows, drawNodes } = getPicture(stores);
  const getPosition = (node: string) => String(actors.findIndex(({ id }) => id === node));
  const ids = [...new Set([...actors, ...stores.roster.tabs].map(({ id }) => id))];
  const facts = markUpFacts(progress.facts, (id) =>
    ids.includes(id) ? recordText.value.anonymousNode(ids.indexOf(id) + 1) : undefined,
  );
  const outcome = findOutcome(lab, progress);
  // No time passes in a round by hand, so the messages of all its steps would be drawn together.
  const recent = outcome && getRound(lab, progress).Result === undefined ? drawNodes().arrows : [];
  const arrows = recent.filter(
    ({ fate, label }) => fate === 'delivered' && !actors.some(({ name }) => label?.includes(name)),
  );
  const { figure } = getRunProtocol(stores.cluster);
  const labels = figure.getLogColumns?.();
  const last = labels?.length ?? Math.max(3, ...rows.map(({ length }) => length));
  const indexes = Array.from({ length: Math.min(last, maxColumns) }, (_, i) => last - i).reverse();
  const { success, output } = v.safeParse(PictureSchema, {
    summary: outcome?.summary,
    explanation: outcome && stripTerms(outcome.explain(facts)),
    heading: figure.getLogHeading(),
    arrows: arrows
      .slice(0, maxArrows)
      .map((arrow) => ({ ...arrow, from: getPosition(arrow.from), to: getPosition(arrow.to) })),
    columns: indexes.map((index) => labels?.[index - 1] ?? String(index)),
    nodes: rows.map((row, i) => ({ ...actors[i], cells: indexes.map((index) => row.getCell(index)) })),
  });
  const encoded = JSON.stringify(output, (_, value) => (value === false ? undefined : value));
  return success && encoded.length <= maxPictureLength ? encoded : null;
}

/** Returns the verdict and the panels of an encoded picture, or null if it is malformed. */
function decodePicture(encoded: string) {
  const parsed = v.safeParse(EncodedSchema, encoded);
  if (!parsed.success) return null;
  const { summary, explanation, heading, columns, nodes } = parsed.output;
  const actors = nodes.map((node, i) => ({
    ...node,
    id: String(i),
    name: recordText.value.anonymousNode(i + 1),
  }));
  const rows = actors.map(({ name, isCrashed, cells }) => ({
    name,
    isCrashed,
    length: cells.length,
    getCell: (index: number) => cells[index - 1] ?? {},
  }));
  const isDrawn = (node: string) => actors.some(({ id }) => id === node);
  const arrows = parsed.output.arrows
    .filter(({ from, to }) => from !== to && isDrawn(from) && isDrawn(to))
    .map((arrow, i) => ({ ...arrow, id: String(i), fate: 'delivered' as const }));
  return {
    summary: summary ?? recordText.value.unfinished(true),
    explanation: explanation ?? groupResultsText.value.noQuorum,
    nodes: cluster({ actors, arrows }),
    logs: clusterLogs({ rows, heading, columns }),
  };
}
