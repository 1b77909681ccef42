// Converts links that work in the repository to links that work on the site.
import path from 'node:path';
import { fileExists, getSitePath, protocolGuides } from './contents.mjs';

/** Markdown files link to the app at the default address of `npm start`. */
const appUrl = 'http://localhost:3000/';

/** Keeps VitePress's router from handling a link that leaves the documentation. */
const leavesSite = '{target="_self"}';

/**
 * Returns a page's Markdown for VitePress, and the files that it links to. Throws if a link is broken.
 * @param {string} file
 * @param {string} source
 */
export function rewriteLinks(file, source) {
  const root = `./${'../'.repeat(getSitePath(file).split('/').length - 1)}`;
  /** @type {string[]} */
  const linkedFiles = [];
  const linked = protocolGuides.includes(file) ? linkFileNames(file, source) : source;
  // The first alternative skips code blocks.
  const markdown = unlinkSolutions(file, linked).replaceAll(
    /^(```|~~~~)[\s\S]*?^\1|\]\(([^)\s]+)\)/gm,
    (match, _fence, href) => {
      if (href?.startsWith(appUrl)) return `](${root}../${href.slice(appUrl.length)})${leavesSite}`;
      if (href === undefined || /^(?:https?:|#)/.test(href)) return match;
      const [relative] = href.split('#');
      const target = path.posix.join(file, '..', relative);
      if (target.startsWith('..') || !fileExists(target))
        throw new Error(`${file} has a broken link: ${href}`);
      linkedFiles.push(target);
      return `](${root}${getSitePath(target)}${href.slice(relative.length)})`;
    },
  );
  return { markdown, linkedFiles };
}

/**
 * Turns links to solutions of the assignments into plain text, so that the documentation suits a site without them.
 * @param {string} file
 * @param {string} source
 */
function unlinkSolutions(file, source) {
  return source.replaceAll(/\[([^[\]]+)\]\(([^)\s]+)\)/g, (link, label, href) =>
    /^shared\/(?:protocols\/examples\/[\w-]+\.ts|.*\bcorpus\b(?!.*\.md))/.test(
      path.posix.join(file, '..', href),
    )
      ? label
      : link,
  );
}

/**
 * Links the names of source files in a protocol guide to those files.
 * @param {string} guide
 * @param {string} source
 */
function linkFileNames(guide, source) {
  return source.replaceAll(/(?<!\[)`([\w./-]+\.ts)`/g, (code, name) =>
    fileExists(path.posix.join(guide, '..', name)) ? `[${code}](${name})` : code,
  );
}
