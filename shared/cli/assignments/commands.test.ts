import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { decodeReplayFragment } from '../../src/assignments/index.js';
import { createTester } from '../../src/assignments/test/assignment-suite.js';
import { hostilePrograms } from '../../testing/hostile-programs.js';
import { readExample } from '../../testing/programs.js';
import { isFull } from '../../testing/suite.js';

const main = path.join(import.meta.dirname, '../../dist/cli/main.js');
let folder = '';

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorate-'));
  mkdirSync(path.join(folder, 'class'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const getOptions = () => ({ env: { ...process.env, INIT_CWD: folder }, encoding: 'utf8' }) as const;
const cli = (line: string) => spawnSync(process.execPath, [main, ...line.split(' ')], getOptions());
const write = (file: string, text: string) => writeFileSync(path.join(folder, file), text);
const readGrades = () => readFileSync(path.join(folder, 'grades.csv'), 'utf8').trim().split('\r\n').slice(1);

describe('the test command', () => {
  it('explains a failure, and prints a link that replays it', async () => {
    expect(cli('new ping mine.js').stdout).toContain("{ type: 'Pong', id: string }");
    expect(cli('new ping mine.js').stderr).toContain('already exists');
    const { status, stdout } = cli('test ping mine.js');
    expect(status).toBe(1);
    expect(stdout).toMatch(/line 7: send.*Unanswered at n\d.*Pending timers: none/s);
    const replay = decodeReplayFragment(/#replay=\S+/.exec(stdout)?.[0] ?? '');
    if (replay === null) throw new Error('the link is missing or corrupt');
    const { tester } = await createTester(replay.assignment, replay.source);
    expect(stdout).toContain(
      `Request not answered: ${(await tester.replay(replay.spec)).failure?.violation.explanation}`,
    );
  });

  if (isFull)
    it('tests again when a watched file changes', async () => {
      write('mine.ts', '\nlet 1;');
      const child = spawn(process.execPath, [main, 'test', 'ping', 'mine.ts', '--watch'], getOptions());
      onTestFinished(() => void child.kill());
      let output = '';
      child.stdout.on('data', (chunk) => {
        output += chunk;
      });
      await expect.poll(() => output, { timeout: 50_000 }).toMatch(/Syntax error.*mine.ts:2.*Waiting/s);
      write('mine.ts', readExample('ping.ts'));
      await expect.poll(() => output, { timeout: 50_000 }).toContain('All tests passed.');
    });
});

describe('the grade command', () => {
  it('gives each malicious submission zero points without affecting the other rows of the grade report', () => {
    const hostile = Object.entries(hostilePrograms).slice(0, isFull ? undefined : 1);
    for (const [name, { source }] of hostile) write(`class/${name}.js`, source);
    write('class/=1;=1.js', String.raw`throw new Error('"\r\n"forged.js",2,2')`);
    write('class/지수.ts', readExample('ping.ts'));
    symlinkSync('지수.ts', path.join(folder, 'class/link.ts'));
    expect(cli('grade ping class').status).toBe(0);
    const rows = readGrades();
    expect(rows.pop()).toBe('"지수.ts",2,2,"pass","pass","",""');
    expect(rows[0]).toMatch(/^"'=1;'=1.js"/);
    expect(rows.map((row) => row.split(',')[1])).toEqual(Array(hostile.length + 2).fill('0'));
    expect(rows.join()).not.toContain('The tests stopped');
  });

  if (isFull)
    it('grades the other submissions if a subfolder cannot be listed', () => {
      // Archives made on Korean Windows have names in CP949. Only Linux accepts names that are not UTF-8.
      const name = process.platform === 'linux' ? Buffer.from([0xb1, 0xe8]) : Buffer.from('김');
      const subfolder = Buffer.concat([Buffer.from(path.join(folder, 'class/')), name]);
      mkdirSync(subfolder);
      writeFileSync(Buffer.concat([subfolder, Buffer.from('/empty.js')]), '');
      write('class/right.ts', readExample('ping.ts'));
      expect(cli('grade ping class').status).toBe(0);
      expect(readGrades().map((row) => row.split(',')[1])).toEqual(['2', '0']);
    });

  if (isFull)
    it('stops a submission that makes the compiler hang', () => {
      write('class/slow.ts', `${'<T>(a = '.repeat(60)}1${')'.repeat(60)}`);
      cli('grade ping class --time-limit 2');
      expect(readGrades()).toEqual([expect.stringContaining('Stopped after 2 s')]);
    });

  if (!isFull) return;
  it("grades the guide's example assignment with private seeds", () => {
    const guide = readFileSync(path.join(import.meta.dirname, '../../../docs/sdk.md'), 'utf8');
    write('maximum.mjs', /```js\s(export default \(.*?)```/s.exec(guide)?.[1] ?? '');
    write('class/idle.js', 'export default {}');
    write(
      'class/right.js',
      `const learn = (node, { value }) => node.output({ type: 'max', value: (node.durable.value = Math.max(value, node.durable.value)) });
      const tick = (node) => { node.broadcast({ type: 'Max', ...node.durable }); node.setTimer('tick', 300); };
      export default { durable: () => ({ value: 0 }), onStart: tick, onTimer: tick, onRequest: learn, onMessage: (node, _, m) => learn(node, m) };`,
    );
    const [first, second] = ['pizza', 'bulgogi'].map((seed) => {
      expect(cli(`grade maximum.mjs class --runs 2 --seed ${seed}`).stderr).toBe('');
      return readGrades();
    });
    expect(first).toEqual([expect.stringContaining('No convergence'), '"right.js",1,1,"pass","",""']);
    expect(second).not.toEqual(first);
  });
});
