// Applies the user's choice of light or dark, and the company's color.
import { MediaQuery } from 'svelte/reactivity';
import { accentColors, DEFAULT_ACCENT, surfaceColor } from './color';
import { wallet } from './state.svelte';

export const THEME_CHOICES = ['system', 'light', 'dark'] as const;
type Choice = (typeof THEME_CHOICES)[number];

const STORAGE_KEY = 'theme';
const prefersDark = new MediaQuery('prefers-color-scheme: dark');
let choice = $state(THEME_CHOICES.find((known) => known === localStorage.getItem(STORAGE_KEY)) ?? 'system');

export const theme = {
    get choice() {
        return choice;
    },
    set choice(next: Choice) {
        choice = next;
        localStorage.setItem(STORAGE_KEY, next);
    },
    get dark() {
        return choice === 'system' ? prefersDark.current : choice === 'dark';
    },
    /** The accent color on the screen as #rrggbb, for drawing on a canvas. */
    get accent() {
        return accentColors(wallet.company?.color || DEFAULT_ACCENT, this.dark ? 'dark' : 'light').accent;
    },
};

/** Sets the theme's properties on the document. Call it in an effect. */
export function applyTheme() {
    const root = document.documentElement;
    root.dataset.theme = choice;
    document
        .querySelector('meta[name=theme-color]')
        ?.setAttribute('content', surfaceColor(theme.dark ? 'dark' : 'light'));
    for (const name of ['light', 'dark'] as const) {
        const { accent, soft } = accentColors(wallet.company?.color || DEFAULT_ACCENT, name);
        root.style.setProperty(`--accent-${name}`, accent);
        root.style.setProperty(`--accent-soft-${name}`, soft);
    }
}
