import { affectsLink } from '@quorate/runtime/faults';
import { listLinkFaults } from '../../cluster/state/faults/node-faults.js';
import { getLinkState, type Member } from '../../cluster/state/membership/member.js';
import type { Arrow } from '../../figure/parts/arrow.js';
import type { Link } from '../../figure/parts/link.js';
import type { LinkEnds } from '../../figure/shapes.js';
import { pictureText } from '../text.js';
import { findReport, isResponding, type PictureSource } from './actors.js';

/** Maximum number of nodes between which every link is drawn and can be selected. */
export const maxMeshNodes = 5;
/** Beyond this number, faulty links would hide the messages. */
const maxFaultyLinks = 20;

export function isCut({ faults }: PictureSource, from: string, to: string): boolean {
  return faults.some(({ fault }) => fault.kind === 'cut' && affectsLink(fault, from, to));
}

export function areLinksSelectable({ members, hasLinkMenu }: PictureSource): boolean {
  return hasLinkMenu && members.length <= maxMeshNodes;
}

function listPairs<Item>(items: readonly Item[]): readonly (readonly [Item, Item])[] {
  return items.flatMap((a, i) => items.slice(i + 1).map((b) => [a, b] as const));
}

/**
 * Returns the links to draw between these actors, and an arrow for each that is cut one way. A large cluster shows
 * only its faulty links and its overlay network.
 */
export function listLinks(source: PictureSource, actors: readonly string[]) {
  const { members, faults, selectedLink } = source;
  const isMesh = members.length <= maxMeshNodes;
  const affected = listPairs(faults.length === 0 ? [] : actors).filter((ends) =>
    listLinkFaults(faults, ends).some(({ fault }) => fault.kind === 'cut' || fault.kind === 'delay'),
  );
  const faulty = affected.filter((_, i) => i % Math.ceil(affected.length / maxFaultyLinks) === 0);
  const usual = listPairs(members)
    .filter((ends) => ends.every(({ look }) => look !== 'crashed'))
    .filter(([a, b]) => isMesh || areNeighbours(a, b, source))
    .filter(([a, b]) => !source.isStarting || getLinkState(a.tab, b.tab) !== 'none')
    .map(([a, b]): LinkEnds => [a.id, b.id]);
  const countFaulty = (node: string): number => affected.filter((ends) => ends.includes(node)).length;
  const distinct = new Map([...usual, ...faulty].map((ends) => [ends.join(), ends]));
  const links = [...distinct.values()].map((ends): Link => {
    const [a, b] = ends;
    const fault = findFault(source, ends);
    const label = pictureText.value.link(source.nameOf(a), source.nameOf(b), fault);
    return {
      ends,
      fault,
      // The crosses surround an isolated node.
      ...(countFaulty(a) < countFaulty(b) && { crossAt: 0.75 }),
      isSelected: ends.every((node) => selectedLink?.includes(node)),
      label: areLinksSelectable(source) ? label : undefined,
    };
  });
  const oneWay = faulty
    .flatMap(([a, b]) => [
      { from: a, to: b },
      { from: b, to: a },
    ])
    .filter(({ from, to }) => isCut(source, from, to) && !isCut(source, to, from))
    .map(({ from, to }): Arrow => ({ id: `cut ${from} ${to}`, from, to, fate: 'lost', tone: 'fault' }));
  return { links, oneWay };
}

function findFault(source: PictureSource, [a, b]: LinkEnds): Link['fault'] {
  if (isCut(source, a, b) && isCut(source, b, a)) return 'cut';
  return listLinkFaults(source.faults, [a, b]).some(({ fault }) => fault.kind === 'delay')
    ? 'slow'
    : undefined;
}

function areNeighbours(a: Member, b: Member, { figure }: PictureSource): boolean {
  const report = figure.listNeighbours && isResponding(a) ? findReport(a) : undefined;
  return report !== undefined && figure.listNeighbours?.(report).includes(b.id) === true;
}
