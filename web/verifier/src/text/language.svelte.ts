// The selected language, and the functions that format text in it. The page stores nothing on the device.
import { cut, printable } from '../../../shared/plain';
import type { Language } from '../../../shared/time';
import { EN, type Messages } from './en';
import { JA } from './ja';

const VALUE_LENGTH_MAX = 160;
const MESSAGES: Record<Language, Messages> = { en: EN, ja: JA };

export const selected = $state<{ language: Language }>({ language: navigator.language.startsWith('ja') ? 'ja' : 'en' });

/** Makes text from a file safe to show inside a sentence. */
export const displayed = (text: string) => cut(printable(text), VALUE_LENGTH_MAX);

/** Returns a message with its placeholders filled. */
export const t = (key: keyof Messages, values: Record<string, string | number | bigint> = {}) =>
    MESSAGES[selected.language][key].replace(/\{(\w+)\}/g, (_, name: string) => displayed(String(values[name])));

export const dateText = (timeMs: number) =>
    new Intl.DateTimeFormat(selected.language, { dateStyle: 'medium', timeStyle: 'long' }).format(timeMs);

export const durationText = (count: number, unit: 'hour' | 'day') =>
    new Intl.NumberFormat(selected.language, { style: 'unit', unit, unitDisplay: 'long' }).format(count);
