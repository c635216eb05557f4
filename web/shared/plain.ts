// Helpers for showing untrusted text. Invisible characters and those that change the text direction are escaped.
const HIDDEN =
    /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u00ad\u061c\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb]/g;

export const printable = (text: string) => text.replace(HIDDEN, (c) => `\\u{${c.charCodeAt(0).toString(16)}}`);

/** Shortens a hash or address in the middle, because people compare both ends. */
export const shorten = (value: string, start = 4, end = 4) =>
    value.length <= start + end + 3 ? value : `${value.slice(0, start + 2)}…${value.slice(-end)}`;

/** Truncates `text` to `length` characters without splitting a character, and adds an ellipsis if it did. */
export function cut(text: string, length: number): string {
    const characters = Array.from(text.slice(0, 4 * length));
    return characters.length <= length && text.length <= 4 * length ? text : `${characters.slice(0, length).join('')}…`;
}
