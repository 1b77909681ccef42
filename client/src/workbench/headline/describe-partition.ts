import { classifyPartition } from '../../cluster/state/narration/cuts.js';
import type { CutLinks } from '../../cluster/state/timeline/timeline-events.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { getQuorumConfig } from '../run-protocol.js';
import type { Stores } from '../stores/index.js';
import { narrationText } from './text.js';

/** Returns a headline that describes how the cut links divide the voters, with its explanation. */
export function describePartition(
  stores: Stores<'cluster' | 'roster'>,
  links: CutLinks,
  self: string | null = null,
): { readonly text: string; readonly why: string } {
  const text = narrationText.value.cut;
  const { voters } = getQuorumConfig(stores);
  const name = (node: string): string => markUpNodeName(stores.roster.nameOf(node));
  const shape = classifyPartition(links, voters);
  switch (shape.kind) {
    case 'none':
      return { text: text.healed, why: text.healedWhy };
    case 'minority':
      return {
        text: shape.nodes.every((node) => node === self)
          ? text.ownPartitioned
          : text.partitioned(shape.nodes.map(name)),
        why: text.partitionedWhy,
      };
    case 'split':
      return { text: text.parts(shape.count), why: text.partsWhy };
    case 'link': {
      const ends = [name(shape.from), name(shape.to)] as const;
      return shape.isBidirectional
        ? { text: text.link(...ends), why: text.linkWhy }
        : { text: text.oneWay(...ends), why: text.oneWayWhy(...ends) };
    }
    case 'links': {
      const from = links[0]?.[0] ?? '';
      const others = voters.filter((node) => node !== from);
      const reached = others.filter((node) => !links.some(([, to]) => to === node)).length;
      return voters.includes(from) && links.every(([each]) => each === from)
        ? { text: text.from(name(from), reached, others.length), why: text.fromWhy }
        : { text: text.links, why: text.linksWhy };
    }
  }
}

/** Returns a label of two or three words for a set of cut links. */
export function getPartitionLabel(stores: Stores<'cluster' | 'roster'>, links: CutLinks): string {
  const { roster } = stores;
  const text = narrationText.value.timeline;
  const shape = classifyPartition(links, getQuorumConfig(stores).voters);
  switch (shape.kind) {
    case 'none':
      return text.connected;
    case 'minority':
      return text.partitioned(shape.nodes.map((node) => roster.nameOf(node)));
    case 'split':
      return text.parts(shape.count);
    case 'link':
      return text.link(roster.nameOf(shape.from), roster.nameOf(shape.to), shape.isBidirectional);
    case 'links':
      return text.links;
  }
}
