/** Names for example nodes. A node's id is derived from its name, so changing a name breaks shared URLs. */
const exampleNames = [
  'Kim',
  'Ada',
  'Jun',
  'Minji',
  'Tomás',
  'Lea',
  'Oto',
  'Sofía',
  '하준 Hajun',
  'Nele',
  'Iris',
  'Kofi',
  '서연 Seoyeon',
];

/** Returns `count` distinct names for nodes that belong to no real person. */
export function listExampleNames(count: number): string[] {
  return Array.from({ length: count }, (_, i) => exampleNames[i] ?? `N${i + 1}`);
}
