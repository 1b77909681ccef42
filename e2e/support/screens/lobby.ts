import type { Locator, Page } from '@playwright/test';

/** Selects the protocol of the next run by its displayed name, in the lobby or the playground's setup. */
export async function selectProtocol(page: Page, label: string): Promise<void> {
  await page.getByRole('combobox', { name: 'Choose a protocol' }).selectOption({ label });
}

/** Opens the lobby's settings, and returns the dialog. */
export async function openSettings(page: Page): Promise<Locator> {
  await page.getByRole('button', { name: 'Settings…' }).click();
  return page.getByRole('dialog');
}

/** Opens the network details in the lobby's settings, and returns the dialog. */
export async function openNetworkDialog(page: Page): Promise<Locator> {
  const dialog = await openSettings(page);
  await dialog.getByRole('button', { name: 'Network…' }).click();
  return dialog;
}

export async function closeSettings(page: Page): Promise<void> {
  await page.getByRole('dialog').getByRole('button', { name: 'Close', exact: true }).last().click();
  // While the dialog is open, the rest of the page ignores the keyboard.
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
}

/** Opens the menu of a participant in the lobby, and returns it. */
export async function openParticipant(page: Page, name: string): Promise<Locator> {
  const participant = page.locator('.participant', { has: page.getByText(name, { exact: true }) });
  // Use the keyboard, because another participant's open menu may cover this one.
  await participant.locator('summary').press('Enter');
  return participant;
}

/** Makes a participant a voter (or a core node) of the next run, or a non-voter. */
export async function setVoter(page: Page, name: string, isVoter: boolean): Promise<void> {
  await (await openParticipant(page, name)).getByRole('checkbox').setChecked(isVoter);
  await page.keyboard.press('Escape');
}
