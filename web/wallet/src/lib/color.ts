// Derives readable accent colors from any company color. Contrast is computed as WCAG 2.2 defines it.

type Rgb = number[];

export const DEFAULT_ACCENT = '#d9480f';
/** WCAG's level AA asks for 4.5. The rest is a margin for rounding. */
const CONTRAST_MIN = 4.6;
const STEP = 0.02;
/** The colors of each theme. `surface` and `sunken` repeat the values in styles/tokens.css. */
const THEMES = {
    light: { surface: '#ffffff', sunken: '#f1efec', ink: '#000000', tint: 0.1 },
    dark: { surface: '#1c1b1a', sunken: '#292826', ink: '#ffffff', tint: 0.18 },
};

const parse = (hex: string): Rgb => [1, 3, 5].map((at) => parseInt(hex.slice(at, at + 2), 16));
const toHex = (color: Rgb) => `#${color.map((part) => part.toString(16).padStart(2, '0')).join('')}`;
const mix = (from: Rgb, to: Rgb, share: number): Rgb =>
    from.map((part, index) => Math.round(part + ((to[index] ?? 0) - part) * share));

function luminance(color: Rgb) {
    const [red = 0, green = 0, blue = 0] = color.map((part) =>
        part / 255 <= 0.04045 ? part / 255 / 12.92 : ((part / 255 + 0.055) / 1.055) ** 2.4,
    );
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

function contrast(one: Rgb, other: Rgb) {
    const both = [luminance(one), luminance(other)];
    return (Math.max(...both) + 0.05) / (Math.min(...both) + 0.05);
}

export const surfaceColor = (theme: keyof typeof THEMES) => THEMES[theme].surface;

/** Returns a tinted background, and the color nearest to `hex` that is readable on it and on the theme's surfaces. */
export function accentColors(hex: string, theme: keyof typeof THEMES) {
    const { surface, sunken, ink, tint } = THEMES[theme];
    const soft = mix(parse(surface), parse(hex), tint);
    const backgrounds = [soft, parse(surface), parse(sunken)];
    let accent = parse(hex);
    for (let share = STEP; backgrounds.some((behind) => contrast(accent, behind) < CONTRAST_MIN); share += STEP) {
        accent = mix(parse(hex), parse(ink), Math.min(share, 1));
    }
    return { accent: toHex(accent), soft: toHex(soft) };
}
