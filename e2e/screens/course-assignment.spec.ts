import { expect, type Page } from '@playwright/test';
import { exampleAssignment, exampleSolution } from '../../shared/grader/testing/course-assignments.js';
import { test } from '../support/live.js';
import { chooseFromFileMenu, getCodeEditor, getFailurePane, runCode } from '../support/screens/editor.js';

async function openAssignment(page: Page, source: string): Promise<void> {
  const chooser = page.waitForEvent('filechooser');
  await chooseFromFileMenu(page, 'Open an assignment');
  await (await chooser).setFiles({
    name: 'maximum.mjs',
    mimeType: 'text/plain',
    buffer: Buffer.from(source),
  });
}

async function copyLink(page: Page, label: string): Promise<string> {
  await page.getByRole('button', { name: 'Copy link' }).click();
  return page.getByLabel(label).inputValue();
}

test("a teacher shares an assignment, replays a student's failure and corrects the file @full", async ({
  page: teacher,
  browser,
  server,
}) => {
  await teacher.goto(`${server.url}/editor/`);
  await openAssignment(teacher, exampleAssignment.replace("'Maximum'", '7'));
  await expect(teacher.getByRole('alert')).toContainText('Line 4 of the assignment file: title');
  await openAssignment(teacher, exampleAssignment);

  const student = await browser.newPage();
  await student.goto(await copyLink(teacher, 'Assignment link'));
  await expect(getCodeEditor(student)).toContainText('// Handle a Max.');
  await runCode(student, exampleSolution.replaceAll('durable', 'volatile'));
  await student.getByText('This stage’s tests passed.').waitFor();
  await student.getByRole('link', { name: 'Next: Survive faults' }).click();
  await student.getByRole('button', { name: 'Run tests' }).click();
  const alert = await getFailurePane(student).getByRole('alert').textContent();
  expect(alert).toContain('No convergence');

  await teacher.goto(await copyLink(student, 'Replay link'));
  await teacher.getByRole('button', { name: 'Run replay' }).click();
  await expect(getFailurePane(teacher).getByRole('alert')).toHaveText(alert ?? '');

  await student.goto(`${server.url}/editor/`);
  await student.getByText(/^Assignment 1 of/).click();
  await student.getByRole('link', { name: 'Maximum' }).click();
  await expect(getCodeEditor(student)).toContainText('node.volatile.value');
  await openAssignment(student, exampleAssignment.replace('runs: 30', 'runs: 20'));
  await student.getByRole('button', { name: 'Copy it here' }).click();
  await expect(getCodeEditor(student)).toContainText('node.volatile.value');
  await student.close();
});
