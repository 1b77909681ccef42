import { majority, type NodeId, type Observation } from '@quorate/protocols/core';
import { type Figure, type Panel, withTitle } from '../../../figure/figure.js';
import type { Arrow } from '../../../figure/parts/arrow.js';
import { type LogRow, logs } from '../../../figure/parts/logs.js';
import { type Network, network } from '../../../figure/parts/network.js';
import {
  type Box,
  drawBox,
  drawCircle,
  drawText,
  lineHeight,
  type Shape,
  type Tone,
} from '../../../figure/shapes.js';
import { figureText } from '../../../figure/text.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { describeLastCommand, describeNode, flagConflicts } from '../figure-parts.js';
import { labels } from './text.js';

/** The log index of the first configuration entry. */
export const changeIndex = 2;
const oldVoterCount = 5;
/** The new configuration consists of this many of the first voters. */
export const newVoterCount = 3;
/** The number of nodes on the first leader's side of the partition. */
const leftCount = majority(newVoterCount);

/** Draws the majorities that each configuration needs, and the command that each side is about to receive. */
export function drawConfigurations(run: TracedRun): Figure {
  const [leader = '', , rival = ''] = listNodes(run);
  const questions = [leader, rival].map(
    (to): Arrow => ({ id: to, from: run.client(to).id, to, fate: 'ready', label: labels.value.canCommit }),
  );
  return drawCluster(run, describeConfigurations(run), { questions });
}

/** Draws a majority of each configuration, such that the two share no node. */
export function drawDisjointMajorities(run: TracedRun): Figure {
  const nodes = listNodes(run);
  const [left, right] = [nodes.slice(0, leftCount), nodes.slice(leftCount)];
  const { majorityOf, names } = labels.value;
  const bands = [countVoters(nodes, right), countVoters(nodes.slice(0, newVoterCount), left)];
  return drawCluster(
    run,
    bands.map((band) => ({ ...band, tone: 'fault' })),
    {
      regions: [
        { ids: left, label: majorityOf(names.new), tone: 'fault' },
        { ids: right, label: majorityOf(names.old), tone: 'fault' },
      ],
    },
  );
}

/** Draws, for each configuration that a leader uses, the voters that store its last entry. */
export function drawChange(run: TracedRun): Figure {
  const nodes = listNodes(run);
  const bands = nodes.flatMap((leader) => {
    const state = run.observe(leader);
    if (state?.role !== 'leader') return [];
    const holders = nodes.filter(
      (node) => node === leader || state.progress?.[node]?.match === state.lastIndex,
    );
    const name = run.nameOf(leader);
    const owner = state.incoming === undefined ? name : labels.value.needsBoth(name);
    return [state.voters, state.incoming].flatMap((voters) => {
      if (voters === undefined) return [];
      const band = countVoters(
        nodes.filter((node) => voters.includes(node)),
        holders,
      );
      return { ...band, label: `${owner} · ${band.label}` };
    });
  });
  return drawCluster(run, bands);
}

/** Draws the majorities with which the leader has committed each configuration entry. */
export function drawCommits(run: TracedRun): Figure {
  const nodes = listNodes(run);
  const newVoters = nodes.slice(0, newVoterCount);
  const describe = (index: number, voters: readonly NodeId[]): QuorumBand => {
    const commit = run.notes('committed', nodes[0]).find(({ data }) => data['last'] === index);
    const band = countVoters(voters, `${commit?.data['holders'] ?? ''}`.split(' '));
    return { ...band, label: `${labels.value.commit(index)} · ${band.label}` };
  };
  const [cluster, ...others] = drawCluster(run, [
    describe(changeIndex, nodes),
    describe(changeIndex, newVoters),
    describe(changeIndex + 1, newVoters),
  ]);
  return [withTitle(cluster, labels.value.newRun), ...others];
}

/** With `regions`, the nodes show the configurations that they would use halfway through a direct switch. */
function drawCluster(
  run: TracedRun,
  bands: readonly QuorumBand[],
  { regions = [], questions }: Pick<Network, 'regions'> & { readonly questions?: readonly Arrow[] } = {},
): Figure {
  const nodes = listNodes(run);
  const [leader = '', , rival = ''] = nodes;
  const isPartitioned = run.isCut(leader, rival);
  const actors = nodes.map((node, i) => ({
    ...describeNode(run, node),
    value: undefined,
    x: (i + 0.5) / oldVoterCount,
    y: 0.72,
    details: [
      regions.length === 0
        ? describeMembership(node, run.observe(node))
        : labels.value.names[i < leftCount ? 'new' : 'old'],
    ],
  }));
  const commands = (isPartitioned ? [leader, rival] : [])
    .flatMap((node) => describeLastCommand(run, node))
    .filter(({ label }) => !isConfiguration(label))
    .map((arrow) => ({ ...arrow, from: run.client(arrow.to).id }));
  const arrows = isPartitioned && questions !== undefined ? questions : commands;
  const clients = [
    { ...run.client(leader), x: 0.26, y: 0.1 } as const,
    { ...run.client(rival), x: 0.68, y: 0.1 } as const,
  ].filter(({ id }) => arrows.some(({ from }) => from === id));
  const cluster = network({
    actors: [...actors, ...clients],
    arrows,
    regions,
    partitionAt: isPartitioned ? leftCount / oldVoterCount : undefined,
    card: { width: 63.5, rowCount: 1 },
    minSize: { width: 320, height: 160 },
  });
  const rows = flagConflicts([leader, rival].map((node) => describeLog(run, node)));
  return [withQuorumBands(cluster, oldVoterCount, bands), logs({ rows, columns: 3, legend: null })];
}

/** Returns the voters with which the run started. `run.voters` shrinks with the configuration. */
function listNodes(run: TracedRun): readonly NodeId[] {
  const initial = run.history(run.voters[0] ?? '')[0]?.voters;
  return initial?.length === oldVoterCount ? initial : run.voters;
}

function describeConfigurations(run: TracedRun): readonly QuorumBand[] {
  const nodes = listNodes(run);
  return [nodes, nodes.slice(0, newVoterCount)].map((voters) => ({
    ...countVoters(voters, []),
    label: labels.value.needs(nameVoters(voters), majority(voters.length), voters.length),
  }));
}

function countVoters(voters: readonly NodeId[], holders: readonly NodeId[]): QuorumBand {
  const counted = voters.map((node) => holders.includes(node));
  const count = counted.filter(Boolean).length;
  const isMajority = count >= majority(voters.length);
  const label = labels.value.count(nameVoters(voters), count, voters.length, isMajority);
  return { counted, label, tone: isMajority ? 'good' : 'plain' };
}

/** Returns a node's log, in which each configuration entry has the name of the configuration that it introduced. */
function describeLog(run: TracedRun, node: NodeId): LogRow {
  const row = run.log(node);
  const states = run.history(run.voters[0] ?? '');
  const cells = row.cells.map((cell, i) => {
    const state = states.find(({ lastIndex }) => lastIndex === i + 1);
    return state && isConfiguration(cell.text)
      ? { ...cell, text: nameConfiguration(state), isMarked: !cell.isCommitted }
      : cell;
  });
  return { ...row, cells };
}

function describeMembership(node: NodeId, state: Observation | undefined): string | undefined {
  return state && (state.voters?.includes(node) ? nameConfiguration(state) : labels.value.removed);
}

function nameConfiguration({ voters = [], incoming }: Observation): string {
  return incoming === undefined ? nameVoters(voters) : labels.value.names.joint;
}

function nameVoters({ length }: readonly NodeId[]): string {
  return labels.value.names[length === newVoterCount ? 'new' : 'old'];
}

function isConfiguration(entry: string | undefined): boolean {
  return entry === figureText.value.internalEntries.configuration;
}

/** A configuration, drawn as a band under its voters. */
type QuorumBand = {
  readonly label: string;
  readonly tone: Tone;
  /** Whether each voter counts towards the majority, starting with the leftmost node. */
  readonly counted: readonly boolean[];
};

const rowCount = 3;
const rowHeight = 36;
const bandHeight = 16;

/** Adds bands under a panel that shows `nodeCount` nodes in columns of equal width. */
function withQuorumBands(nodes: Panel, nodeCount: number, bands: readonly QuorumBand[]): Panel {
  const bandsHeight = rowCount * rowHeight;
  const draw = (box: Box): readonly Shape[] => {
    const [columnWidth, height] = [box.width / nodeCount, box.height - bandsHeight];
    const drawBand = ({ label, tone, counted }: QuorumBand, row: number): readonly Shape[] => {
      const [x, y] = [box.x + 8, box.y + height + row * rowHeight + lineHeight + 2];
      return [
        drawText(label, { x, y: y - lineHeight / 2 }, { align: 'start', isBold: true, tone }),
        drawBox({ x, y, width: counted.length * columnWidth - 16, height: bandHeight }, 'tint', tone, 8),
        ...counted.map((isCounted, i) =>
          drawCircle(
            { x: box.x + (i + 0.5) * columnWidth, y: y + bandHeight / 2 },
            5,
            isCounted ? 'solid' : 'outline',
            tone,
          ),
        ),
      ];
    };
    return [...nodes.draw({ ...box, height }), ...bands.slice(0, rowCount).flatMap(drawBand)];
  };
  return { minSize: { ...nodes.minSize, height: nodes.minSize.height + bandsHeight }, draw };
}
