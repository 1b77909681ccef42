import '@fontsource-variable/inter/index.css';
import '@fontsource-variable/jetbrains-mono/index.css';
import '../src/ui/styles/tokens.css';
import '../src/ui/styles/base.css';
import '../src/ui/styles/text.css';
import '../src/ui/styles/layout.css';
import '../src/ui/styles/controls.css';
import './frame.css';
import './article.css';
import { applyTheme, setTheme, theme } from '../src/ui/theme.js';
import { loadSearch, type Search } from './search.js';

/* The script of every documentation page. scripts/site/layout.mjs writes the elements that it uses. */

function getElement<Type extends Element>(selector: string, type: new () => Type): Type {
  const element = document.querySelector(selector);
  if (!(element instanceof type)) throw new Error(`the page has no ${selector} element`);
  return element;
}

function onClick(selector: string, listener: () => void): void {
  getElement(selector, HTMLElement).addEventListener('click', listener);
}

function setUpSidebar(): void {
  const menu = getElement('.docs-menu', HTMLElement);
  const sidebar = getElement('.docs-sidebar', HTMLElement);
  onClick('.docs-menu', () => menu.setAttribute('aria-expanded', String(sidebar.classList.toggle('open'))));
  const top = sidebar.querySelector<HTMLElement>('[aria-current]')?.offsetTop ?? 0;
  if (top > sidebar.clientHeight * 0.9) sidebar.scrollTop = top - sidebar.clientHeight / 2;
}

function setUpSearch(): void {
  const dialog = getElement('dialog', HTMLDialogElement);
  const input = getElement('dialog input', HTMLInputElement);
  const status = getElement('dialog [role=status]', HTMLElement);
  const results = getElement('.docs-results', HTMLElement);
  let loading: Promise<Search> | undefined;
  const update = async (): Promise<void> => {
    try {
      loading ??= loadSearch(root);
      const search = await loading;
      const links = search(input.value);
      results.replaceChildren(...links);
      const isEmpty = links.length === 0 && input.value.trim() !== '';
      status.textContent = isEmpty ? status.getAttribute('data-empty') : '';
    } catch (cause) {
      console.warn('The search failed:', cause);
      status.textContent = status.getAttribute('data-failed');
    }
  };
  const open = (): void => {
    dialog.showModal();
    input.select();
    void update();
  };
  onClick('.docs-search', open);
  onClick('.docs-close', () => dialog.close());
  onClick('.docs-results', () => dialog.close());
  input.addEventListener('input', update);
  // A click on the backdrop targets the dialog itself.
  dialog.addEventListener('click', ({ target }) => target === dialog && dialog.close());
  addEventListener('keydown', (event) => {
    if (event.isComposing) return;
    const stops = [input, ...results.querySelectorAll('a')];
    const position = stops.findIndex((stop) => stop.matches(':focus'));
    if (!dialog.open && event.key === '/') open();
    else if (dialog.open && event.key === 'ArrowDown') stops[position + 1]?.focus();
    else if (dialog.open && event.key === 'ArrowUp') stops[position - 1]?.focus();
    else if (event.target === input && event.key === 'Enter') stops[1]?.click();
    else return;
    event.preventDefault();
  });
}

const root = new URL('.', getElement('script[src$="main.js"]', HTMLScriptElement).src);
applyTheme(theme.peek());
addEventListener('beforeprint', () => document.documentElement.setAttribute('data-theme', 'light'));
addEventListener('afterprint', () => applyTheme(theme.peek()));
addEventListener('DOMContentLoaded', () => {
  onClick('.docs-theme', () => setTheme(theme.peek() === 'dark' ? 'light' : 'dark'));
  setUpSidebar();
  setUpSearch();
});
