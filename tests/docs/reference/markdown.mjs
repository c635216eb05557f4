// Small helpers that the generators of docs/reference share.
import { readFileSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';

export const ROOT = resolve(import.meta.dirname, '../../..');

/** @param {string} path  Relative to the repository. */
export const readSource = (path) => readFileSync(join(ROOT, path), 'utf8');

/**
 * Returns the sorted paths of the files below src/ that match `pattern`.
 * @param {RegExp} pattern
 */
export const findSources = (pattern) => readdirSync(join(ROOT, 'src'), { recursive: true, encoding: 'utf8' })
    .map((path) => `src/${path}`).filter((path) => pattern.test(path)).sort();

/**
 * Escapes a program's text so that Markdown shows it unchanged.
 * @param {string} text
 */
export const escape = (text) => text.replace(/[\\*<[]/g, '\\$&');

/**
 * Returns a Markdown table.
 * @param {string[]} header
 * @param {string[][]} rows
 */
export function table(header, rows) {
    if (rows.length === 0) throw new Error(`the table with the columns ${header.join(', ')} has no rows`);
    /** @param {string[]} cells */
    const line = (cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |\n`;
    return `${line(header)}|${'---|'.repeat(header.length)}\n${rows.map(line).join('')}`;
}

/**
 * Returns a page with a title, a note that it is generated, and these sections.
 * @param {string} title
 * @param {...string} sections
 */
export const page = (title, ...sections) => `${[`# ${title}`, '<!-- scripts/reference generates this page. Do not edit it. -->', ...sections]
    .map((section) => section.trim()).join('\n\n')}\n`;
