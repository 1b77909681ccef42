import { classifyPartition } from '../../cluster/state/narration/cuts.js';
import type { CutLinks } from '../../cluster/state/timeline/timeline-events.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { getQuorumConfig } from '../run-protocol.js';
import type { Stores } from '../stores/index.js';
import { causeText, narrationText } from './text.js';

/** Returns a sentence that says how the cut links divide the voters. */
export function describePartition(
  stores: Stores<'cluster' | 'roster'>,
  links: CutLinks,
  self: string | null,
): string {
  const text = causeText.value;
  const name = (node: string): string => markUpNodeName(stores.roster.nameOf(node));
  const shape = classifyPartition(links, getQuorumConfig(stores).voters);
  switch (shape.kind) {
    case 'none':
      return text.healed;
    case 'minority':
      return text.partitioned(shape.nodes.every((node) => node === self) ? null : shape.nodes.map(name));
    case 'split':
      return text.parts(shape.count);
    case 'link':
      return text[shape.isBidirectional ? 'link' : 'oneWay'](name(shape.from), name(shape.to));
    case 'links':
      return text.links;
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
