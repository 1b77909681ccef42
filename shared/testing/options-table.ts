/**
 * A row of a README's options table, in the form `| name | default | min to max |`. Non-numeric options have
 * no range.
 */
export type OptionsTableRow = {
  readonly name: string;
  readonly defaultValue: string;
  readonly min: number;
  readonly max: number;
};

export function parseOptionsTable(readme: string): readonly OptionsTableRow[] {
  const [, table = ''] = readme.split('\n## Options\n');
  return [...table.matchAll(/^\| `(\w+)` \| (\w+) \| (?:(\d+) to (\d+))?/gm)].map(
    ([, name = '', defaultValue = '', min, max]) => ({
      name,
      defaultValue,
      min: Number(min),
      max: Number(max),
    }),
  );
}
